import { html, nothing } from '../lit.js';
import { all, state, update } from '../state.js';
import { address, card, count, empty, tone } from './widgets.js';

/** With more clusters than this, the squares have no labels. */
const FEW = 24;

// 20,000 DOM elements would be slow, so each cluster is a canvas that is painted once per update of that cluster.
const canvases = new WeakMap();
// A canvas cannot use the variables of page.css. These colors work in both the light and the dark theme.
const COLORS = { good: '#3aa76d', warn: '#e0a023', bad: '#e5484d', busy: '#4c8dff', neutral: '#8b95a5' };

export const nodeStates = (zone) => [...Object.values(zone.notUp), ...Array(zone.up).fill('UP')];

const join = (separator, ...parts) => parts.filter(Boolean).join(separator);
const sum = (zones, number) => zones.reduce((total, zone) => total + number(zone), 0);
const nodesUp = (zones) => zones.length && `${sum(zones, (zone) => zone.up).toLocaleString('en')} of ${
  count(sum(zones, (zone) => zone.up + Object.keys(zone.notUp).length), 'node')} up`;

/** Draws one dot per node, sorted by zone, so a lost zone appears as a band at the same height in every square. */
function paint(cluster) {
  const nodes = cluster.zones.length ? cluster.zones.flatMap(nodeStates) : [cluster.state];
  const side = Math.ceil(Math.sqrt(nodes.length));
  const canvas = Object.assign(document.createElement('canvas'), { width: 120, height: 120 });
  const context = canvas.getContext('2d');
  const cell = canvas.width / side;
  const top = (side - Math.ceil(nodes.length / side)) / 2;
  nodes.forEach((node, i) => {
    context.fillStyle = COLORS[tone(node)];
    context.fillRect((i % side + 0.1) * cell, (top + Math.floor(i / side) + 0.1) * cell, 0.8 * cell, 0.8 * cell);
  });
  return canvas;
}

function square(cluster, labelled) {
  if (!canvases.has(cluster)) canvases.set(cluster, paint(cluster));
  const { name, state: health, zones } = cluster;
  const color = (cluster.shards ?? cluster.health)?.status;
  const status = ['YELLOW', 'RED'].includes(color) && color.toLowerCase();
  const mark = health === 'HEALTHY' ? (status || zones.some((zone) => Object.keys(zone.notUp).length)) && 'warn' : tone(health);
  return html`
    <a class=${mark ? `marked ${mark}` : nothing} href=${address('cluster', name)}
        title="${name}: ${join(', ', health, nodesUp(zones))}">
      ${canvases.get(cluster)}
      ${labelled ? html`<div><b>${name}</b><p class="muted">${join(' · ', health, status, nodesUp(zones))}</p></div>` : nothing}
    </a>`;
}

export function fleet() {
  const clusters = all('cluster');
  const found = clusters.filter(({ name }) => name.toLowerCase().includes(state.search.trim().toLowerCase()));
  const labelled = found.length <= FEW;
  return card('Fleet', html`
    ${clusters.length > FEW || state.search ? html`
      <input type="search" aria-label="Find a cluster" placeholder="Find a cluster" .value=${state.search}
        @input=${(event) => update({ search: event.target.value })}>` : nothing}
    ${found.length
      ? html`<div class="fleet ${labelled ? '' : 'dense'}">${found.map((each) => square(each, labelled))}</div>`
      : empty('No cluster has this name.')}`,
  html`<span class="muted">${join(', ', count(clusters.length, 'cluster'), nodesUp(clusters.flatMap(({ zones }) => zones)))}</span>`);
}
