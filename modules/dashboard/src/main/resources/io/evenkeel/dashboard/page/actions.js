// The action buttons. Each describes its override or operator command, which views/dialog.js confirms and sends.
import { html, nothing } from './lit.js';
import { shellLine } from './shell.js';
import { isStale, may } from './state.js';
import { openDialog } from './views/dialog.js';

/** Builds the equivalent CLI command from the parameters of a dialog. */
const command = (name, values, options = {}) => (parameters) => shellLine(`evenkeel ${name}`, values,
  { ...options, for: parameters.for, force: parameters.force, reason: parameters.reason || 'TEXT' });

/** A button that `needsData` is disabled while the data is stale. A button that stops actions never is. */
const button = (level, action) => may(level)
  ? html`<button class=${action.style ?? nothing} ?disabled=${action.needsData && isStale()}
      @click=${() => openDialog({ method: 'POST', ...action })}>${action.label ?? action.verb}…</button>`
  : nothing;

export const acknowledge = ({ incident, title }) => button('operate', {
  verb: 'Acknowledge', title: 'Acknowledge this incident', reason: 'I am looking at it', needsData: true,
  text: `${title}. Reminders stop, and no action starts.`,
  path: 'incidents/acknowledge', parameters: { incident }, command: command('alerts acknowledge', [incident]),
  done: 'The incident is acknowledged.',
});

const silence = (subject, texts) => button('operate', {
  verb: 'Silence', duration: '2h', needsData: true, ...texts,
  path: 'silences', parameters: { subject }, command: command('alerts silence', [subject]),
});

export const silenceCluster = (name) => silence(name, {
  title: `Silence ${name}`, done: `${name} is silenced.`,
  text: `Evenkeel sends no alert about ${name}, not even a page. It still acts.`,
});

export const silenceAlert = (alert) => alert.silence && silence(alert.silence, {
  title: 'Silence this alert', done: 'The alert is silenced.',
  text: `${alert.title}. Evenkeel does not send this alert, even if it fires again. It sends all others, and still acts.`,
});

export const hold = (subject) => button('act', {
  verb: 'Hold', title: `Hold ${subject}`, duration: '2h',
  text: `Evenkeel starts no action on ${subject}. Searches still fall back, except to a cluster that is on hold. Probes and alerts continue.`,
  path: 'holds', parameters: { subject }, command: command('hold', [subject]), done: `${subject} is on hold.`,
});

export const holdEverything = () => button('act', {
  verb: 'Stop everything', title: 'Hold everything', style: 'danger',
  text: 'Evenkeel starts no action anywhere until a person releases this hold. Probes and alerts continue.',
  path: 'holds', parameters: { subject: '*', for: 'forever' }, command: command('hold', ['*']), done: 'Everything is on hold.',
});

export function release({ kind, subject, id, by, reason, releaseCommand }) {
  const request = {
    HOLD: { method: 'DELETE', path: 'holds', parameters: { subject, id }, needsReason: subject === '*' },
    SILENCE: { method: 'DELETE', path: 'silences', parameters: { subject, by } },
  }[kind];
  const starts = kind !== 'SILENCE';
  return request && button(starts ? 'act' : 'operate', {
    verb: 'Release', title: `Release the ${kind.toLowerCase()} on ${subject === '*' ? 'everything' : subject}`, needsData: starts,
    text: `${by} set it: ${reason}. ${starts ? 'Actions that it blocks may start.' : 'Alerts are sent again.'}`,
    ...request, command: () => releaseCommand, done: `The ${kind.toLowerCase()} is released.`,
  });
}

/** If an incident has several actions to approve, each button names its subject. */
export const approve = ({ incident, subject, action }, _, all) => button('act', {
  verb: 'Approve', label: all.length > 1 ? `Approve ${subject}` : null, style: 'primary', needsData: true, confirm: subject,
  title: `Approve the ${action === 'failover' ? action : 'replacement'} of ${subject}`,
  text: action === 'failover' ? '' : 'The instance is terminated, and the data on its disks is lost.',
  note: 'Evenkeel acts once, if all other gates pass within 30 minutes.',
  path: 'approvals', parameters: { incident, subject },
  command: command('approve', action === 'failover' ? [incident, subject] : [incident]), done: 'The action is approved.',
});

export const switchOver = ({ name, active, other, onPrimary }) => button('act', {
  verb: onPrimary ? 'Switch' : 'Switch back', title: `Switch ${name} to ${other}`, needsData: true, confirm: name,
  text: `All clients of ${name} move from ${active} to ${other}.`,
  path: 'switches', parameters: { service: name, to: other }, command: command('switch', [name], { to: other }),
  done: 'The switch is requested.',
});

export const unblock = ({ name, other }) => button('act', {
  verb: 'Unblock', title: `Remove the write block from ${other}`, style: 'primary', needsData: true, confirm: name,
  text: `${other} accepts writes and replication again. Do this when all clients have left it.`,
  path: 'unblocks', parameters: { service: name }, command: command('switch', [name], { unblock: true }),
  done: 'Evenkeel removes the write block.',
});

export const resume = (subject, name) => button('act', {
  verb: 'Resume', title: `Resume ${name}`, needsData: true,
  text: `Evenkeel may replace the failing nodes of ${name}, one at a time. Holds stay in force.`,
  path: 'resumptions', parameters: { subject }, command: command('resume', [subject]), done: `Evenkeel resumes ${name}.`,
});
