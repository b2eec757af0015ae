import { acknowledge, approve, hold, silenceAlert } from '../actions.js';
import { html, nothing, repeat } from '../lit.js';
import { needsAttention, state, update } from '../state.js';
import { address, ago, badge, card, count, folded, link, none } from './widgets.js';

const subjectOf = (incident) => incident.slice(0, incident.lastIndexOf('@'));

/** An alert keeps the id of its first symptom, so the timestamps in the two ids may differ. */
export const blockedActions = (incident) =>
  (state.parts.blocked ?? []).filter((action) => subjectOf(action.incident) === subjectOf(incident));

export const alertButtons = (alert) => html`
  <a class="button" href="../${alert.runbook}" target="_blank">Runbook</a>
  ${alert.acknowledgedBy ? nothing : acknowledge(alert)}
  ${silenceAlert(alert)}${alert.cluster && hold(alert.cluster)}`;

export const acknowledgement = ({ acknowledgedBy }) =>
  acknowledgedBy ? `acknowledged by ${acknowledgedBy}` : 'not acknowledged';

const item = (alert) => html`
  <li>
    <h3>${badge(alert.severity)} ${alert.title}</h3>
    <p class="muted">Began ${ago(alert.since)} · ${acknowledgement(alert)}</p>
    ${blockedActions(alert.incident).map(({ action, subject, gates }) =>
      html`<p>The action “${action} ${subject}” has not passed ${gates.length > 1 ? 'the gates' : 'the gate'} <b>${gates.join(', ')}</b></p>`)}
    <div class="buttons">
      <a class="button" href=${address('incident', alert.incident)}>Why</a>
      ${alertButtons(alert)}
    </div>
  </li>`;

const quietList = (alerts) => html`<ul class="list">${alerts.map(({ incident, title, suppressed }) =>
  html`<li>${link('incident', incident, title)}<p class="muted">${suppressed || 'for information'}</p></li>`)}</ul>`;

/** The actions that wait for a person, even if their alerts are silenced. */
export function approvals() {
  const waiting = (state.parts.blocked ?? []).filter((action) => action.approvable);
  const row = (action) => html`
    <li class="row">
      <h3>${link('incident', action.incident, `${action.action} ${action.subject}`)}</h3>${approve(action, 0, [action])}
    </li>`;
  return waiting.length
    ? card('Waits for your approval', html`<ul class="list">${repeat(waiting, ({ incident, subject }) => incident + subject, row)}</ul>`)
    : nothing;
}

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
