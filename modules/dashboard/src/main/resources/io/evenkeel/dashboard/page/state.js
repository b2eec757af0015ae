const LEVELS = ['read', 'operate', 'act'];
const STALE_AFTER_MS = 30_000;

export const state = {
  user: undefined, // null if signed out
  parts: {}, // of the status, as the stream names them
  problem: '', // why they are not updated
  clockOffset: 0,
  detail: {}, // {value} or {error} of the open incident, cluster or service
  history: {}, // the same for the last 30 days
  searches: {}, // and for the chart of the open cluster
  prediction: null,
  pinnedIncidents: null, // those that were listed when the pointer came
  search: '',
  notice: '',
};

export function update(changes) {
  Object.assign(state, changes);
  dispatchEvent(new Event('statechange'));
}

/** By the clock of the server, because that of a laptop may be wrong. */
export const now = () => Date.now() + state.clockOffset;
export const age = () => (state.parts.summary?.asOf ? now() - Date.parse(state.parts.summary.asOf) : Infinity);
export const isOld = () => age() > STALE_AFTER_MS;
export const isStale = () => isOld() || Boolean(state.problem);
export const may = (level) => LEVELS.indexOf(state.user.access) >= LEVELS.indexOf(level);

/** All parts of the kind 'cluster' or 'service', sorted by name. */
export const all = (kind) =>
  Object.keys(state.parts).filter((key) => key.startsWith(`${kind}/`)).sort().flatMap((key) => state.parts[key] ?? []);

export const needsAttention = (alert) => !alert.suppressed && alert.severity !== 'INFO';
