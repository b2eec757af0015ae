import { call } from './api.js';
import { state, update } from './state.js';

const RETRY_MS = 2_000;
const SILENT_MS = 15_000;

let source, timer, loadedVersion;
let signOuts = 0;

export function connect() {
  disconnect();
  // Browsers allow six connections per server. Streams in hidden tabs could leave none for sending a hold.
  if (document.hidden) return;
  source = new EventSource('../api/v1/events');
  source.onerror = recover;
  identify();
  expectEvent();
  on('hello', ({ version, ...user }) => {
    if (version !== (loadedVersion ??= version)) location.reload();
    // Behind a proxy, the server closes the stream every minute, so that the proxy authenticates the user again.
    const since = Date.now();
    source.onerror = () => (Date.now() - since > SILENT_MS ? connect() : recover());
    update({ user });
  });
  on('snapshot', (parts) => update({ parts }));
  on('change', (parts) => update({ parts: { ...state.parts, ...parts } }));
  on('heartbeat', ({ now, problem }) => update({ problem, clockOffset: Date.parse(now) - Date.now() }));
}

export function forgetSession() {
  signOuts++;
  disconnect();
  update({ user: null, parts: {}, detail: {}, history: {}, searches: {}, lag: {}, problem: '' });
}

function on(name, listener) {
  source.addEventListener(name, (event) => {
    expectEvent();
    listener(JSON.parse(event.data));
  });
}

/** Restarts the inactivity timer. EventSource itself does not detect a server that hangs. */
function expectEvent() {
  clearTimeout(timer);
  timer = setTimeout(recover, SILENT_MS);
}

function disconnect() {
  clearTimeout(timer);
  source?.close();
}

function recover() {
  disconnect();
  update({ problem: 'The connection to the server is lost' });
  timer = setTimeout(connect, RETRY_MS);
}

/** Fetches the user separately. "Stop everything" needs nothing else, so it must not wait for the stream. */
function identify() {
  const asked = signOuts;
  call('GET', 'session').then(
    (user) => asked === signOuts && update({ user }),
    (error) => {
      if (asked !== signOuts || ![401, 403].includes(error.status)) return;
      forgetSession();
      if (error.status === 403) update({ problem: error.message });
    });
}
