import { hold, switchOver } from '../actions.js';
import { html, nothing, repeat } from '../lit.js';
import { all, state } from '../state.js';
import { nodeStates } from './fleet.js';
import { address, ago, ahead, badge, card, count, folded, link, searchQuality, tone } from './widgets.js';

/** With more services than this, only those that are not normal get a picture. */
const FEW = 2;

const zoneView = (zone) => html`
  <div>
    <p class="muted">${zone.name || 'no zone'}</p>
    <div class="nodes">${nodeStates(zone).map((each) => html`<i class=${tone(each)} title=${each}></i>`)}</div>
    <p>${zone.up} of ${nodeStates(zone).length} up</p>
  </div>`;

function backlog({ documents, seconds, needsRestore }) {
  if (needsRestore) return badge('FAILED', 'needs a restore');
  if (documents === null) return badge('UNKNOWN', 'lag unknown');
  return documents ? `${count(documents, 'write')} queued${seconds ? `, ${seconds} s behind` : ''}` : 'no writes queued';
}

const queueView = (queue) => html`
  <p class="queue"><b>${queue.index}</b> ${backlog(queue)} <span class="muted">${queue.problem}</span></p>`;

function side(name, role, active, queues) {
  const { state: health = 'UNKNOWN', searches, zones = [] } = state.parts[`cluster/${name}`] ?? {};
  return html`
    <div class="side ${role} ${active ? 'active' : ''}">
      <div class="wire"><span>${active ? 'active' : 'not active'}</span></div>
      <div class="box">
        <div class="row"><p><b>${link('cluster', name)}</b> <span class="muted">${role === name ? '' : role}</span></p>${badge(health)}</div>
        <div class="zones">${zones.map(zoneView)}</div>
        <p class="queue"><b>Searches</b> ${searchQuality(searches)}</p>
        ${queues.filter((queue) => queue.cluster === name).map(queueView)}
      </div>
    </div>`;
}

export function picture({ status, lag, queues }) {
  const { name, active, other, onPrimary, failover, fallback, lastDrill } = status;
  return html`
    <div class="row">
      <h3>${name} is served by ${active}</h3>
      <div class="buttons">
        <a class="button" href=${address('service', name)}>Gates</a>${hold(name)}${switchOver(status)}
      </div>
    </div>
    <div class="picture">
      <p class="clients">Clients</p>
      ${side(onPrimary ? active : other, 'primary', onPrimary, queues)}
      ${side(onPrimary ? other : active, 'standby', !onPrimary, queues)}
    </div>
    <dl>
      <dt>Failover now</dt>
      <dd>${badge(failover.readiness)} ${failover.reason}
        ${failover.notBefore && html`(may change ${ahead(failover.notBefore)})`}</dd>
      <dt>Search fallback</dt>
      <dd>${badge(fallback.availability)} to ${fallback.to}: ${fallback.reason}</dd>
      <dt>Lag</dt>
      <dd>${lag}</dd>
      <dt>Last drill</dt>
      <dd>${lastDrill ? html`${badge(lastDrill.status)} ${lastDrill.name}, ${ago(lastDrill.startedAt)}` : 'never'}</dd>
    </dl>`;
}

export function services() {
  const every = all('service');
  const isCalm = ({ status }) => status.onPrimary && status.state === 'HEALTHY' && status.failover.readiness !== 'BLOCKED';
  const calm = every.length > FEW ? every.filter(isCalm) : [];
  const shown = every.filter((each) => !calm.includes(each));
  const ready = every.filter(({ status }) => ['READY', 'UNCHECKED'].includes(status.failover.readiness)).length;
  const line = ({ status }) => html`<li class="row">${link('service', status.name)}
    <span>${badge(status.fallback.availability, `fallback ${status.fallback.availability}`)} ${badge(status.failover.readiness)}</span></li>`;
  return every.length ? card('Services', html`
    <ul class="list">${repeat(shown, ({ status }) => status.name, (each) => html`<li>${picture(each)}</li>`)}</ul>
    ${folded(`${count(calm.length, 'service')} on a healthy primary`, calm, () => html`<ul class="list">${calm.map(line)}</ul>`)}`,
  html`<span class="muted">${ready} of ${every.length} could fail over now</span>`) : nothing;
}
