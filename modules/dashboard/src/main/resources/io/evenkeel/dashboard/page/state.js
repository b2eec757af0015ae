const LEVELS = ['read', 'operate', 'act'];
const STALE_AFTER_MS = 30_000;

export const state = {
  user: undefined, // null if signed out
  parts: {}, // the parts of the status, keyed by their names in the event stream
  problem: '', // why the parts are not being updated
  clockOffset: 0,
  detail: {}, // {value} or {error} of the open incident, cluster or service
  history: {}, // the same for the last 30 days
  searches: {}, // the same for the chart of the open cluster
  lag: {}, // the same for the lag charts of all services
  prediction: null,
  pinnedIncidents: null, // the incidents that were listed when the pointer entered the list
  sentIncident: null, // the incident of the last command that this page has sent
  search: '',
  notice: '',
};

export function update(changes) {
  Object.assign(state, changes);
  dispatchEvent(new Event('statechange'));
}

/** The current time on the server. The clock of the user's computer may be wrong. */
export const now = () => Date.now() + state.clockOffset;
export const age = () => (state.parts.summary?.asOf ? now() - Date.parse(state.parts.summary.asOf) : Infinity);
export const isOld = () => age() > STALE_AFTER_MS;
export const isStale = () => isOld() || Boolean(state.problem);
export const may = (level) => LEVELS.indexOf(state.user.access) >= LEVELS.indexOf(level);

/** All parts of the kind 'cluster' or 'service', sorted by name. */
export const all = (kind) =>
  Object.keys(state.parts).filter((key) => key.startsWith(`${kind}/`)).sort().flatMap((key) => state.parts[key] ?? []);

export const needsAttention = (alert) => !alert.suppressed && alert.severity !== 'INFO';
