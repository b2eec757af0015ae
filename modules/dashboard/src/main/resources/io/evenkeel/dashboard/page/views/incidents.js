import { acknowledge, approve, hold, silence } from '../actions.js';
import { html, nothing, repeat } from '../lit.js';
import { needsAttention, state, update } from '../state.js';
import { address, ago, badge, card, count, folded, link, none } from './widgets.js';

const subjectOf = (incident) => incident.slice(0, incident.lastIndexOf('@'));

/** An alert keeps the id of its first symptom, so the timestamps in the two ids may differ. */
export const blockedActions = (incident) =>
  (state.parts.blocked ?? []).filter((action) => subjectOf(action.incident) === subjectOf(incident));

const approvals = (incident) => blockedActions(incident).filter((action) => action.approvable).map(approve);

/** Returns the subject to silence. For a node alert this is only the node, so that its cluster can still page. */
function silenced({ incident, cluster }) {
  const nodes = (state.parts[`cluster/${cluster}`]?.zones ?? []).flatMap((zone) => Object.keys(zone.notUp));
  return nodes.map((node) => `${cluster}/${node}`).find((node) => node === subjectOf(incident)) ?? cluster;
}

export const alertButtons = (alert) => html`
  <a class="button" href="../${alert.runbook}" target="_blank">Runbook</a>
  ${alert.acknowledgedBy ? nothing : acknowledge(alert)}
  ${alert.cluster && html`${silence(silenced(alert))}${hold(alert.cluster)}`}`;

export const acknowledgement = ({ acknowledgedBy }) =>
  acknowledgedBy ? `acknowledged by ${acknowledgedBy}` : 'not acknowledged';

const item = (alert) => html`
  <li>
    <h3>${badge(alert.severity)} ${alert.title}</h3>
    <p class="muted">Began ${ago(alert.since)} · ${acknowledgement(alert)}</p>
    ${blockedActions(alert.incident).map(({ action, subject, gates }) =>
      html`<p>The action “${action} ${subject}” has not passed ${gates.length > 1 ? 'the gates' : 'the gate'} <b>${gates.join(', ')}</b></p>`)}
    <div class="buttons">
      ${approvals(alert.incident)}<a class="button" href=${address('incident', alert.incident)}>Why</a>
      ${alertButtons(alert)}
    </div>
  </li>`;

const quietList = (alerts) => html`<ul class="list">${alerts.map(({ incident, title, suppressed }) =>
  html`<li>${link('incident', incident, title)}<p class="muted">${suppressed || 'for information'}</p></li>`)}</ul>`;

export function incidents() {
  const open = state.parts.alerts.filter(needsAttention);
  const quiet = state.parts.alerts.filter((alert) => !needsAttention(alert));
  // While the pointer is over the list, new incidents are appended, so that no button moves under the pointer.
  const isNew = (alert) => !state.pinnedIncidents?.includes(alert.incident);
  const pin = () => update({ pinnedIncidents: open.map((alert) => alert.incident) });
  return card('Needs attention', html`
    ${open.length ? html`
      <ul class="list" @pointerenter=${pin} @pointerleave=${() => update({ pinnedIncidents: null })}>
        ${repeat(open.toSorted((a, b) => isNew(a) - isNew(b)), (alert) => alert.incident, item)}
      </ul>` : none('No incident needs attention.')}
    ${folded(`${count(quiet.length, 'alert')} suppressed or for information`, quiet, quietList)}`);
}
