import { call } from '../api.js';
import { html, nothing } from '../lit.js';
import { state, update } from '../state.js';
import { connect, forgetSession } from '../stream.js';
import { warning } from './widgets.js';

let failure = '';

async function openSession(token) {
  try {
    // A browser refuses to send a header with other characters.
    if (/[^ -~]/.test(token)) throw new Error('This token is not valid: it has a character that is not ASCII.');
    const user = await call('POST', 'session', {}, { Authorization: `Bearer ${token}` });
    failure = '';
    update({ user, detail: {}, problem: '' });
    connect();
  } catch (error) {
    failure = error.status === 401 ? 'This token is not valid.' : error.message;
    update();
  }
}

function submit(event) {
  event.preventDefault();
  openSession(event.target.token.value.trim());
}

/** Signs in with the link that `watch` and the lab print. Browsers never send the URL fragment to a server. */
export function useLink() {
  const [, token] = location.hash.match(/^#token=(.+)/) ?? [];
  if (!token) return null;
  history.replaceState(null, '', '#/');
  return openSession(token);
}

export const signOut = () =>
  call('DELETE', 'session').then(forgetSession, (error) => update({ notice: `Sign-out has failed: ${error.message}` }));

export const signIn = () => html`
  <main class="sign-in">
    <form class="card" @submit=${submit}>
      <h1 class="brand"><img src="icon.svg" alt="" width="32" height="32">Evenkeel</h1>
      ${location.hash.startsWith('#/incident/') ? html`<p>Sign in to see the incident.</p>` : nothing}
      <p class="muted">Use your token from <code>api.tokens</code> in the configuration, or the file <code>dashboard.token</code> in the data directory of <code>evenkeel standalone</code>. With single sign-on, reload the page.</p>
      <label>Token <input name="token" type="password" autocomplete="current-password" required autofocus></label>
      ${warning(failure || state.problem)}
      <button class="primary">Sign in</button>
    </form>
  </main>`;
