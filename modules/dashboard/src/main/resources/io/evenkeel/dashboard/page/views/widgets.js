import { html, nothing } from '../lit.js';
import { isStale, now, state } from '../state.js';

const TONES = {
  good: ['OK', 'HEALTHY', 'UP', 'READY', 'YES', 'DONE', 'CLOSED', 'ENDED', 'RESOLVED', 'PASSED', 'AVAILABLE', 'GREEN',
    'NEEDS_APPROVAL', 'passes'],
  warn: ['UNCHECKED', 'WARN', 'DEGRADED', 'SUSPECT', 'RECOVERING', 'FLAPPING', 'UNREACHABLE', 'HOLD', 'FAILING',
    'UNAVAILABLE', 'WAIT', 'AT_RISK', 'YELLOW', 'INCIDENT'],
  bad: ['PAGE', 'FAILED', 'OVERLOADED', 'QUORUM_LOST', 'DOWN', 'CONFIRMED_DOWN', 'NO', 'REFUSE', 'OVERDUE',
    'GIVEN_UP', 'IMPOSED', 'BLOCKED', 'RED', 'blocks'],
  busy: ['ACT', 'IN_PROGRESS', 'JOINING', 'DRAINING', 'RUNNING', 'WAITING', 'FAILOVER', 'SWITCH', 'APPROVAL', 'waits'],
};

export const tone = (word) => Object.keys(TONES).find((name) => TONES[name].includes(word)) ?? 'neutral';
export const badge = (word, text = word.replaceAll('_', ' ')) => html`<span class="badge ${tone(word)}">${text}</span>`;
/** A badge for what would happen now. It shows UNKNOWN while the data is stale. */
export const forecast = (word, text) => (isStale() ? badge('UNKNOWN') : badge(word, text));
export const address = (kind, name) => `#/${kind}/${encodeURIComponent(name)}`;
export const link = (kind, name, text = name) => html`<a href=${address(kind, name)}>${text}</a>`;
export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;
export const empty = (text) => html`<p class="muted">${text}</p>`;

/** The text for an empty list. Stale data cannot prove that a list is empty, so the text is then "Unknown". */
export const none = (text) => empty(isStale() ? 'Unknown: the data is out of date.' : text);
export const warning = (text) => (text ? html`<p class="callout warn" role="alert">${text}</p>` : nothing);

export const card = (title, body, aside) =>
  html`<section class="card" aria-label=${title}><header><h2>${title}</h2>${aside}</header>${body}</section>`;

export const table = (name, headings, rows, style = '') => html`
  <div class="table ${style}" tabindex="0" role="group" aria-label=${name}>
    <table>
      <thead><tr>${headings.map((heading) => html`<th>${heading}</th>`)}</tr></thead>
      <tbody>${rows.map((cells) => html`<tr>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody>
    </table>
  </div>`;

export const report = (id, style = nothing) =>
  html`<a class=${style} href="../api/v1/report?${new URLSearchParams({ id })}" target="_blank">Report</a>`;

export const folded = (summary, items, view) =>
  items.length ? html`<details><summary>${summary}</summary>${view(items)}</details>` : nothing;

/** Renders an API response. After an error, the last successful response stays visible in gray. */
export function loaded(view, { value, error } = state.detail) {
  if (!value) return error ? warning(error.message) : empty('Loading…');
  return html`${warning(error?.message)}<div class="view ${error ? 'stale' : ''}">${view(value)}</div>`;
}

function span(millis) {
  const seconds = Math.max(0, millis / 1_000);
  const [size, unit] = [[86_400, 'd'], [3_600, 'h'], [60, 'min']].find(([each]) => seconds >= 2 * each) ?? [1, 's'];
  return `${Math.round(seconds / size)} ${unit}`;
}

const time = (at, text) => html`<time datetime=${at} title="${at.slice(0, 19).replace('T', ' ')} UTC">${text}</time>`;
export const ago = (at) => time(at, `${span(now() - Date.parse(at))} ago`);
export const ahead = (at) => time(at, `in ${span(Date.parse(at) - now())}`);
export const length = (seconds) => span(1_000 * seconds);
export const date = (at) => time(at, at.slice(0, 16).replace('T', ' '));
export const clock = (at) => time(at, `${at.slice(11, 19)} UTC`);

export function searchQuality(searches) {
  if (!searches) return 'not measured';
  const { finding, failedPercent, slowPercent, latencyMillis, stillFailing, badNodes } = searches;
  const failed = `${failedPercent} % failed${failedPercent && !stillFailing ? ' (none of the newest)' : ''}`;
  const numbers = `${failed}${latencyMillis === null ? '' : `, ${slowPercent} % slow, mean ${latencyMillis} ms`}`;
  return finding === 'NONE' ? numbers : html`<b>${numbers}</b>${badNodes.length ? `; affected nodes: ${badNodes.join(', ')}` : ''}`;
}

/** The health that a cluster reports about itself, with its shards or its number of nodes. Null if it is unknown. */
export function ownHealth({ state: verdict, shards, health }) {
  // What a failed cluster has reported is from before its failure.
  if (verdict === 'FAILED') return null;
  if (!shards) return health ? html`${badge(health.status)} ${health.nodes ? count(health.nodes, 'node') : nothing}` : null;
  const numbers = ['unassigned', 'initializing', 'relocating'].filter((key) => shards[key]).map((key) => `${count(shards[key], 'shard')} ${key}`);
  return html`${badge(shards.status)} ${numbers.join(', ') || 'all shards assigned'}`;
}
