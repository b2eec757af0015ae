import { html, nothing } from '../lit.js';
import { lagChart } from './chart.js';
import { ago, badge, count, empty, folded, forecast, length, table } from './widgets.js';

/** The texts for the causes in ReplicatedData.Cause. */
const FLAWS = {
  INITIAL_SYNC: 'initial sync', NEEDS_REWIND: 'needs a rewind', HISTORY_CHANGED: 'was restored', NOT_COPIED: 'not copied',
  DELETED: 'deleted', CLOSED: 'closed', CLOSING: 'closing', FOREIGN_WRITES: 'foreign writes', REJECTED: 'rejected documents',
  DIFFERS: 'differs', REPLACEMENT: 'lacks documents', UNKNOWN: 'not checked',
};

function backlog({ documents, seconds, needsRestore }) {
  if (needsRestore) return badge('FAILED', 'needs a restore');
  if (documents === null) return badge('UNKNOWN');
  return documents ? `${count(documents, 'write')}, ${seconds ?? 0} s` : 'none';
}

const queueCell = (queue) => html`${backlog(queue)} <span class="muted">${queue.problem}</span>`;

function queueTable({ status, queues }, clusters) {
  const rows = [...Map.groupBy(queues, (queue) => queue.index)].map(([index, copies]) => {
    const equalAt = copies.map((copy) => copy.equalAt).find(Boolean);
    const coverage = copies.map((copy) => copy.coverage).find(Boolean);
    const compared = html`${equalAt ? ago(equalAt) : 'not yet'} <span class="muted">${coverage}</span>`;
    return [index, ...clusters.map((name) => queueCell(copies.find((copy) => copy.cluster === name))), compared];
  });
  return table(`Lag of ${status.name}`, ['Queued index', ...clusters.map((name) => `Lag of ${name}`), 'Last equal'], rows, 'lag');
}

const indexCells = ({ name, documents, uncopied, lagSeconds, flaw }) => [
  html`${name} ${flaw && badge('WARN', FLAWS[flaw])}`,
  documents.toLocaleString('en'),
  html`${lagSeconds === null ? 'unknown' : length(lagSeconds)}
    ${uncopied ? html`<p class="muted">${count(uncopied, 'write')}</p>` : nothing}`,
];

function indexTables({ status, copied: { worst, total } }, shown) {
  const view = (label) => (indices) =>
    table(`${label} of ${status.name}`, ['Index', `Documents in ${status.other}`, 'Lag'], indices.map(indexCells), 'indices');
  return html`
    ${view('Replicated indices')(worst.slice(0, shown))}
    ${folded(`${worst.length - shown} more`, worst.slice(shown), view('More replicated indices'))}
    ${total > worst.length ? empty(`Only the ${worst.length} worst of ${total.toLocaleString('en')} indices are listed.`) : nothing}
    ${status.state === 'FAILED' ? empty(`The lag keeps growing while ${status.active} cannot be read, even if it accepts no writes.`) : nothing}`;
}

/** The verdict on the indices that applications write directly, as a row of the facts about a service. */
export const dataVerdict = ({ status, copied, queues }) => {
  const passed = status.missingWrites ? forecast('WARN', 'within the limit') : forecast('YES', 'caught up');
  if (!copied) {
    return queues.length ? nothing : html`<dt>Data</dt><dd>Not checked, because ${status.name} has <code>checkData: false</code></dd>`;
  }
  return html`
    <dt>Data in ${status.other}</dt>
    <dd>${copied.caughtUp ? passed : forecast('WARN', 'not caught up')} ${copied.detail}
      ${copied.progress && empty(`Progress: ${copied.progress}`)}</dd>`;
};

/** The lag of each index. It folds the replicated indices after the first `shown` away. */
export const lag = (service, clusters, shown) => html`
  ${service.copied?.worst.length ? indexTables(service, shown) : nothing}
  ${service.copied?.replicated ? lagChart(service.status.name) : nothing}
  ${service.queues.length ? queueTable(service, clusters) : nothing}`;
