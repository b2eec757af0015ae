import { html, nothing } from '../lit.js';
import { state } from '../state.js';
import { badge, card, date, empty, length, link, loaded, report, table } from './widgets.js';

const SHOWN = 5;
const DAY_SECONDS = 86_400;
const HEADINGS = ['Time (UTC)', 'What', 'By', 'Outage', 'Details'];
const DRILL_NOTE = html`<p class="muted">The outage of a drill is its recovery time, rounded up. It includes failed writes. Other rows count only searches.</p>`;

/** Rounds down, so that a period with an outage never shows 100 %. */
const percent = ({ measuredSeconds, outageSeconds }) => Math.floor(1e5 * (1 - outageSeconds / measuredSeconds)) / 1e3;

function describe(period) {
  const { measuredSeconds, outageSeconds } = period;
  if (!measuredSeconds) return 'not measured';
  return `${percent(period)} % of ${length(measuredSeconds)} measured${outageSeconds ? `, outage ${length(outageSeconds)}` : ''}`;
}

function toneOf({ measuredSeconds, outageSeconds }) {
  if (outageSeconds) return outageSeconds > DAY_SECONDS / 1_000 ? 'bad' : 'warn';
  return measuredSeconds ? 'good' : 'neutral';
}

/** One bar for each of the last 30 days. */
export function availability(service) {
  const days = state.history.value?.availability[service];
  if (!days) return nothing;
  const sum = (key) => days.reduce((total, day) => total + day[key], 0);
  const month = describe({ measuredSeconds: sum('measuredSeconds'), outageSeconds: sum('outageSeconds') });
  return html`
    <div class="availability">
      <div class="days" role="img" aria-label="Availability of ${service} in the last 30 days: ${month}">
        ${days.map((day) => html`<i class=${toneOf(day)} title="${day.date}: ${describe(day)}"></i>`)}
      </div>
      <p class="row muted"><span class="wide">30 days ago</span><span>Available: ${month}</span><span class="wide">today</span></p>
    </div>`;
}

function author({ kind, by }) {
  if (kind === 'FAILOVER') return by ?? 'Evenkeel';
  return by && kind === 'INCIDENT' ? `acknowledged by ${by}` : by ?? '–';
}

const ending = ({ startedAt, endedAt }) => (endedAt
  ? html`<span class="muted">(ended after ${length((Date.parse(endedAt) - Date.parse(startedAt)) / 1_000)})</span>`
  : badge('WARN', 'open'));

/** Except for a drill, the id of the report is that of the incident. */
const titleOf = ({ kind, title, report: id }) => (id && kind !== 'DRILL' ? link('incident', id, title) : title);

export const isMove = ({ kind }) => kind === 'FAILOVER' || kind === 'SWITCH';

const cells = (entry) => [
  date(isMove(entry) ? entry.endedAt : entry.startedAt),
  html`${badge(entry.kind)} ${titleOf(entry)} ${entry.kind === 'INCIDENT' ? ending(entry) : nothing}`,
  author(entry),
  entry.outageSeconds === null ? '–' : length(entry.outageSeconds),
  entry.report ? report(entry.report) : '–',
];

export const entriesOf = (subject) =>
  (state.history.value?.entries ?? []).filter(({ subjects }) => !subject || subjects.includes(subject));

/** The incidents, approvals, failovers, switches and drills of a cluster, of a service, or of the whole fleet. */
export function history(subject, limit = Infinity) {
  const entries = entriesOf(subject);
  const shown = entries.slice(0, limit);
  const list = () => (entries.length
    ? html`${table('Past events', HEADINGS, shown.map(cells), 'past')}${shown.some(({ kind }) => kind === 'DRILL') ? DRILL_NOTE : nothing}`
    : empty('No incident, switch or drill in the last 30 days. A warning appears here when it has lasted for some minutes.'));
  return card('History', loaded(list, state.history), entries.length > limit ? html`<a href="#/history">All ${entries.length}</a>` : nothing);
}

export const recentHistory = () => history(null, SHOWN);
