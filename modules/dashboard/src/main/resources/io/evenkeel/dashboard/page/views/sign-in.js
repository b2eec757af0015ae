import { call } from '../api.js';
import { html } from '../lit.js';
import { update } from '../state.js';
import { connect, forgetSession } from '../stream.js';
import { warning } from './widgets.js';

let failure = '';

async function submit(event) {
  event.preventDefault();
  try {
    const user = await call('POST', 'session', {}, { Authorization: `Bearer ${event.target.token.value.trim()}` });
    failure = '';
    update({ user, detail: {} });
    connect();
  } catch (error) {
    failure = error.status === 401 ? 'This token is not valid.' : error.message;
    update();
  }
}

export const signOut = () =>
  call('DELETE', 'session').then(forgetSession, (error) => update({ notice: `Sign-out has failed: ${error.message}` }));

export const signIn = () => html`
  <main class="sign-in">
    <form class="card" @submit=${submit}>
      <h1 class="brand"><img src="icon.svg" alt="" width="32" height="32">Evenkeel</h1>
      <p class="muted">Use your token from <code>api.tokens</code> in the configuration.</p>
      <label>Token <input name="token" type="password" autocomplete="current-password" required autofocus></label>
      ${warning(failure)}
      <button class="primary">Sign in</button>
    </form>
  </main>`;
