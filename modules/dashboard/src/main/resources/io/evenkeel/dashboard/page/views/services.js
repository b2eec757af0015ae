import { hold, switchOver, unblock } from '../actions.js';
import { html, nothing, repeat } from '../lit.js';
import { all, isStale, state } from '../state.js';
import { nodeStates } from './fleet.js';
import { availability } from './history.js';
import { dataVerdict, lag } from './lag.js';
import { address, ago, ahead, badge, card, count, folded, forecast, link, ownHealth, searchQuality, tone } from './widgets.js';

/** With more services than this, only services in an abnormal state get a diagram. */
const FEW = 2;
const NAMED_NODES = 3;
const INDICES_SHOWN = 5;

export const isUnprotected = ({ status }) => ['BLOCKED', 'AT_RISK'].includes(status.failover.readiness);

const whileCurrent = (content) => (isStale() ? nothing : content);

const zoneView = (zone) => html`
  <div>
    <p class="muted">${zone.name || 'no zone'}</p>
    <div class="nodes">${nodeStates(zone).map((each) => html`<i class=${tone(each)} title=${each}></i>`)}</div>
    <p>${zone.up} of ${nodeStates(zone).length} up</p>
  </div>`;

const missingNodes = (zones) => zones.flatMap((zone) => Object.entries(zone.notUp)).map(([node, health]) => `${node} is ${health}`);

const failsSearches = ({ state: health }) => health === 'FAILED' || health === 'OVERLOADED';

/** Evenkeel does not see the clients, so it knows only that their searches can fall back. */
const fallsBack = (status) => failsSearches(status) && status.fallback.availability === 'AVAILABLE' && !isStale();

export function situation(status) {
  const { name, active, other } = status;
  if (!failsSearches(status)) return `${name} is served by ${active}`;
  return `${name} points to ${active}, which is ${status.state}${fallsBack(status) ? `. Searches can fall back to ${other}` : ''}`;
}

/** Returns the style and the label of the line from the clients to a cluster. */
function wire(name, status) {
  if (name === status.active) return failsSearches(status) ? ['broken', 'failing'] : ['active', 'active'];
  return fallsBack(status) ? ['active', 'fallback'] : ['', 'not active'];
}

function side(name, role, status) {
  const cluster = state.parts[`cluster/${name}`] ?? {};
  const { state: health = 'UNKNOWN', searches, zones = [] } = cluster;
  const missing = missingNodes(zones);
  const [style, label] = wire(name, status);
  const reported = ownHealth(cluster);
  return html`
    <div class="side ${role} ${style}">
      <div class="wire"><span>${label}</span></div>
      <div class="box">
        <div class="row"><p><b>${link('cluster', name)}</b> <span class="muted">${role === name ? '' : role}</span></p>${badge(health)}</div>
        ${zones.length ? html`<div class="zones">${zones.map(zoneView)}</div>` : nothing}
        ${missing.length && missing.length <= NAMED_NODES ? html`<p class="fact"><b>Nodes</b> ${missing.join(', ')}</p>` : nothing}
        ${reported && html`<p class="fact"><b>Health</b> ${reported}</p>`}
        ${searches && html`<p class="fact"><b>Searches</b> ${searchQuality(searches)}</p>`}
      </div>
    </div>`;
}

export function picture(service, indicesShown = INDICES_SHOWN) {
  const { status, writesBlocked } = service;
  const { name, active, other, onPrimary, failover, fallback, lastDrill } = status;
  const [primary, standby] = onPrimary ? [active, other] : [other, active];
  return html`
    <div class="row">
      <h3>${situation(status)}</h3>
      <div class="buttons">
        <a class="button" href=${address('service', name)}>Details</a>${hold(name)}${switchOver(status)}
        ${writesBlocked ? unblock(status) : nothing}
      </div>
    </div>
    <div class="picture">
      <p class="clients">Clients</p>
      ${side(primary, 'primary', status)}${side(standby, 'standby', status)}
    </div>
    <dl>
      <dt>Failover now</dt>
      <dd>${forecast(failover.readiness)} ${whileCurrent(html`${failover.reason}
        ${failover.notBefore && html`(may change ${ahead(failover.notBefore)})`}`)}</dd>
      ${status.missingWrites && html`<dt>Known loss</dt><dd>${status.missingWrites}</dd>`}
      <dt>Search fallback</dt>
      <dd>${forecast(fallback.availability)} ${whileCurrent(`to ${fallback.to}: ${fallback.reason}`)}</dd>
      ${dataVerdict(service)}
      <dt>Last drill</dt>
      <dd>${lastDrill ? html`${badge(lastDrill.status)} ${lastDrill.name}, ${ago(lastDrill.startedAt)}` : 'never'}</dd>
    </dl>
    ${lag(service, [primary, standby], indicesShown)}${availability(name)}`;
}

export function services() {
  const every = all('service');
  const isCalm = (each) => each.status.onPrimary && each.status.state === 'HEALTHY' && !isUnprotected(each);
  const calm = every.length > FEW ? every.filter(isCalm) : [];
  const shown = every.filter((each) => !calm.includes(each));
  const ready = every.filter(({ status }) => ['READY', 'NEEDS_APPROVAL', 'AT_RISK', 'UNCHECKED'].includes(status.failover.readiness)).length;
  const line = ({ status }) => html`<li class="row">${link('service', status.name)}
    <span>${forecast(status.fallback.availability, `fallback ${status.fallback.availability}`)} ${forecast(status.failover.readiness)}</span>
    ${availability(status.name)}</li>`;
  return every.length ? card('Services', html`
    <ul class="list">${repeat(shown, ({ status }) => status.name, (each) => html`<li>${picture(each)}</li>`)}</ul>
    ${folded(`${count(calm.length, 'service')} on a healthy primary`, calm, () => html`<ul class="list">${calm.map(line)}</ul>`)}`,
  whileCurrent(html`<span class="muted">${ready} of ${every.length} could fail over now</span>`)) : nothing;
}
