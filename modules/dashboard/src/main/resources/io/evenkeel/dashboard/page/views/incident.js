import { approve } from '../actions.js';
import { html, nothing } from '../lit.js';
import { state } from '../state.js';
import { foldedGates, passes } from './gates.js';
import { acknowledgement, alertButtons, blockedActions } from './incidents.js';
import { situation } from './services.js';
import { ago, badge, card, clock, empty, folded, link, loaded, report, tone } from './widgets.js';

const STEPS_SHOWN = 8;

const resultOf = (decision) => decision.verdict ?? decision.status;

function summary(alert) {
  const firing = state.parts.alerts?.find((each) => each.incident === alert.key);
  return html`
    <li>
      <h3>${badge(alert.status === 'RESOLVED' ? alert.status : alert.severity)} ${alert.title}</h3>
      <p class="muted">
        Began ${ago(alert.since)} ${alert.labels.cluster && html`in ${link('cluster', alert.labels.cluster)}`}
        ${firing && `· ${firing.suppressed || acknowledgement(firing)}`}
      </p>
      ${alert.lines.map((line) => html`<p>${line}</p>`)}
      ${alert.command && html`<code>${alert.command}</code>`}
      <div class="buttons">${firing && alertButtons(firing)}</div>
    </li>`;
}

/** Returns the decision that says how it has ended. Neither a recovery nor a lifted fence after a failover is the result. */
function outcomeOf(every) {
  const decisions = every.some(({ step }) => step !== 'UNBLOCKING') ? every.filter(({ step }) => step !== 'UNBLOCKING') : every;
  const newest = decisions.at(-1);
  return (newest.verdict === 'CLOSED' && decisions.findLast(({ status }) => status === 'DONE')) || newest;
}

/** The reason of a decision names only its first gate. That may be a delay, although nothing happens without a person. */
function reasonOf({ verdict, reason, gates = [] }) {
  const waiting = gates.filter((gate) => !passes(gate));
  const needsApproval = verdict === 'WAIT' && waiting.some(({ gate }) => gate === 'approval')
    && waiting.every(({ gate, effect }) => gate === 'approval' || effect === 'waits');
  return needsApproval ? 'it waits for your approval' : reason;
}

function outcome(decisions, approvals) {
  const { subject, at } = outcomeOf(decisions);
  const service = state.parts[`service/${subject}`];
  const approval = approvals.findLast((each) => each.subject === subject);
  const data = decisions.findLast(({ verdict }) => verdict === 'ACT')?.gates.find(({ gate }) => gate === 'catch-up');
  return html`
    <li>
      <h3>${badge(resultOf(outcomeOf(decisions)))} ${subject}: ${reasonOf(outcomeOf(decisions))}</h3>
      <p class="muted">${ago(at)}${approval && ` · approved by ${approval.by}`}</p>
      ${data && html`<p>At the decision: ${data.detail}</p>`}
      ${service && html`<p>Now: ${link('service', subject, situation(service.status))}</p>`}
    </li>`;
}

function result({ alerts, decisions, approvals }) {
  const waiting = new Set(alerts.filter(({ status }) => status !== 'RESOLVED')
    .flatMap(({ key }) => blockedActions(key)).filter(({ approvable }) => approvable));
  if (!decisions.length && !waiting.size) return nothing;
  return card('Result', html`
    <ul class="list">${[...Map.groupBy(decisions, ({ subject }) => subject).values()].map((own) => outcome(own, approvals))}</ul>
    ${waiting.size ? html`<div class="buttons">${[...waiting].map(approve)}</div>` : nothing}`);
}

const step = (event) => html`
  <li class=${tone(resultOf(event))}>
    <p class="muted">${clock(event.at)} · ${event.subject}</p>
    <p>${badge(resultOf(event))} ${event.reason}</p>
    ${foldedGates(event.gates ?? [])}
  </li>`;

function timeline({ decisions, approvals, acknowledgements }) {
  const events = [
    ...acknowledgements.map((given) => ({ ...given, status: 'ACKNOWLEDGED', subject: given.by })),
    ...approvals.map((approval) => ({ ...approval, status: 'APPROVAL', reason: approval.text })),
    ...decisions,
  ].toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at)).toReversed();
  const list = (items) => html`<ol class="timeline">${items.map(step)}</ol>`;
  return html`${list(events.slice(0, STEPS_SHOWN))}${folded(`${events.length - STEPS_SHOWN} earlier`, events.slice(STEPS_SHOWN), list)}`;
}

export function incident(id) {
  if (state.detail.error?.status === 404) {
    return card('Timeline', empty(id === state.sentIncident
      ? 'The command is sent. It appears here when Evenkeel has processed it.'
      : 'There is no record of this incident.'));
  }
  return loaded((found) => html`
    ${result(found)}
    ${found.alerts.length ? card('Incident', html`<ul class="list">${found.alerts.map(summary)}</ul>`) : nothing}
    ${card('Timeline', found.decisions.length + found.acknowledgements.length
      ? timeline(found)
      : empty('Evenkeel has considered no action for this alert.'), report(id, 'button'))}`);
}
