import { holdEverything, release } from '../actions.js';
import { html, nothing } from '../lit.js';
import { age, all, isOld, needsAttention, now, state } from '../state.js';
import { isUnprotected } from './services.js';
import { signOut } from './sign-in.js';
import { ago, clock, count, tone } from './widgets.js';

const LATE_AFTER_MS = 5_000;

const findHoldOfEverything = () => state.parts.overrides?.find(({ kind, subject }) => kind === 'HOLD' && subject === '*');

export const topBar = () => html`
  <header class="top">
    <a class="brand" href="#/"><img src="icon.svg" alt="" width="26" height="26">Evenkeel</a>
    <span class="muted wide">${state.user.name} (${state.user.access})</span>
    ${state.user.authMethod === 'proxy' ? nothing : html`<button class="plain" @click=${signOut}>Sign out</button>`}
    ${holdEverything()}
  </header>`;

export function headline() {
  const { summary } = state.parts;
  const [color, text] = verdict(summary);
  const set = findHoldOfEverything();
  return html`
    <div class="headline ${color}">
      <h1 aria-live="polite">${text}</h1>
      ${summary?.asOf && html`
        <p class=${age() > LATE_AFTER_MS ? 'late' : 'muted'}>
          updated ${ago(summary.asOf)} · ${clock(new Date(now()).toISOString())}</p>`}
      <p class="muted full">${state.problem || (summary && isOld()) ? outage() : summary && automation()}</p>
    </div>
    ${set ? html`<div class="callout bad row"><b>${set.by} holds everything: ${set.reason}</b>${release(set)}</div>` : nothing}`;
}

function verdict(summary) {
  if (!summary) return ['neutral', state.problem ? 'UNKNOWN: there is no data' : 'Loading…'];
  if (isOld()) return ['neutral', 'UNKNOWN: this page is out of date'];
  if (state.problem) return ['neutral', 'UNKNOWN: this page gets no updates'];
  const { verdict: word, text } = summary.headline;
  if (word === 'OK' && (findHoldOfEverything() || all('service').some(isUnprotected))) return ['warn', text];
  if (word !== 'NEEDS_ATTENTION') return [tone(word), text];
  const urgent = state.parts.alerts.some((alert) => needsAttention(alert) && alert.severity === 'PAGE')
    || all('service').some(({ status }) => tone(status.state) === 'bad');
  return [urgent ? 'bad' : 'warn', text];
}

const outage = () => html`
  ${state.problem || 'No new data is arriving'}. Run <code>evenkeel doctor</code>. To stop all actions without Kafka,
  create the file <code>HOLD</code> in <code>actions.home</code> of each <code>run</code> process.`;

function automation() {
  if (findHoldOfEverything()) return 'Automation is stopped.';
  const stops = state.parts.overrides.filter(({ kind }) => kind === 'HOLD').length;
  const hasNodes = all('cluster').some(({ zones }) => zones.length);
  return [hasNodes && mode('Replacement', 'cluster'), mode('Failover', 'service'), stops && `limited by ${count(stops, 'hold')}`]
    .filter(Boolean).join(' · ');
}

function mode(action, kind) {
  const total = all(kind).length;
  const armed = all(kind).filter((each) => each.armed).length;
  if (!armed) return total && `${action} is in dry run`;
  return `${action} is armed for ${count(armed, kind)}${armed < total ? `, in dry run for ${total - armed}` : ''}`;
}
