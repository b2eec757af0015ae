import { html, nothing, svg } from '../lit.js';
import { now, state } from '../state.js';
import { entriesOf, isMove } from './history.js';
import { card, empty, loaded } from './widgets.js';

const MINUTE_MS = 60_000;
/** The periods of the chart. In a fixed 24-hour chart, the data of a new installation would fill only one pixel. */
const PERIODS_MS = [20, 60, 360, 1_440].map((minutes) => minutes * MINUTE_MS);
const SEARCHES = [
  { title: 'Failed searches', key: 'failedPercent', unit: '%', least: 10 },
  { title: 'Mean latency', key: 'latencyMillis', unit: 'ms', least: 20 },
];
const LAG = [{ title: 'Replication lag', key: 'lagSeconds', unit: 's', least: 30 }];
const WIDTH = 1_000;
const HEIGHT = 100;

const hourAndMinute = (at) => new Date(at).toISOString().slice(11, 16);

function marker(entry, x) {
  const end = x(entry.endedAt ? Date.parse(entry.endedAt) : now());
  const start = x(Date.parse(entry.startedAt));
  return isMove(entry)
    ? svg`<path class="move" d="M${end} 0V${HEIGHT}"><title>${entry.title}</title></path>`
    : svg`<rect class="incident" x=${start} width=${Math.max(2, end - start)} height=${HEIGHT}><title>${entry.title}</title></rect>`;
}

/** Draws one step per minute. The line has gaps where nothing was measured. */
function plot({ title, key, unit, least }, minutes, entries, x) {
  const points = minutes.filter((minute) => minute[key] !== null).map((minute) => [Date.parse(minute.at), minute[key]]);
  const peak = Math.max(0, ...points.map(([, value]) => value));
  const y = (value) => HEIGHT - 2 - (HEIGHT - 6) * value / Math.max(least, peak);
  const line = points.map(([at, value], i) =>
    `${points[i - 1]?.[0] === at - MINUTE_MS ? 'L' : 'M'}${x(at)} ${y(value)}H${x(at + MINUTE_MS)}`);
  return html`
    <figure class="chart">
      <figcaption class="row"><b>${title}</b><span class="muted">worst value per minute, peak ${peak} ${unit}</span></figcaption>
      <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${title}: peak ${peak} ${unit}">
        ${entries.toSorted((a, b) => isMove(a) - isMove(b)).map((entry) => marker(entry, x))}<path class=${key} d=${line.join('')} />
      </svg>
    </figure>`;
}

function plots(subject, minutes, series) {
  const period = PERIODS_MS.find((each) => now() - each - MINUTE_MS <= Date.parse(minutes[0].at)) ?? PERIODS_MS.at(-1);
  // The axis ends on a whole minute, so that each label is exact.
  const from = Math.ceil(now() / MINUTE_MS) * MINUTE_MS - period;
  const x = (at) => Math.round(10 * WIDTH * (at - from) / period) / 10;
  const entries = entriesOf(subject).filter((entry) => entry.kind === 'INCIDENT' || isMove(entry));
  return html`
    ${series.map((each) => plot(each, minutes, entries, x))}
    <p class="muted axis ticks">${[0, 1, 2, 3, 4].map((i) => html`<span>${hourAndMinute(from + period * i / 4)}</span>`)}</p>`;
}

const LEGEND = html`<span class="legend muted"><i class="incident"></i>incident <i class="move"></i>traffic moved · UTC</span>`;

export const searchChart = (cluster) => card('Test searches, up to 24 hours', loaded((minutes) => (minutes.length
  ? plots(cluster, minutes, SEARCHES)
  : empty('No test search was measured in the last 24 hours.')), state.searches), LEGEND);

/** The lag of the index that was furthest behind, for up to one hour. */
export const lagChart = (service) => loaded(({ [service]: minutes }) => (minutes?.length
  ? html`${plots(service, minutes, LAG)}<p class="axis">${LEGEND}</p>`
  : nothing), state.lag);
