import { release, resume } from '../actions.js';
import { html, nothing, repeat } from '../lit.js';
import { state } from '../state.js';
import { ahead, badge, card, count, folded, none } from './widgets.js';

const item = (override) => html`
  <li>
    <div class="row">
      <h3>${badge(override.kind)} ${override.subject === '*' ? 'everything' : override.subject}</h3>${release(override)}
    </div>
    <p>${override.reason}</p>
    <p class="muted">By ${override.by}${override.silencing ? ' · silences alerts about failing nodes' : ''} ·
      ${override.until ? html`ends ${ahead(override.until)}` : 'until an operator ends it'}</p>
  </li>`;

const list = (items) => html`<ul class="list">${repeat(items, ({ kind, subject, id }) => kind + subject + id, item)}</ul>`;

export function overrides() {
  const arming = state.parts.overrides.filter(({ kind }) => kind === 'ARM');
  const others = state.parts.overrides.filter(({ kind }) => kind !== 'ARM');
  return card('Overrides', html`
    ${others.length ? list(others) : none('No hold or silence.')}
    ${folded(count(arming.length, 'arming override'), arming, list)}`);
}

/** The holds and silences of a cluster and of its nodes. */
export function overridesOf(cluster) {
  const own = (state.parts.overrides ?? [])
    .filter(({ kind, subject }) => ['HOLD', 'SILENCE'].includes(kind) && subject.split('/')[0] === cluster);
  return own.length ? card('Overrides', list(own)) : nothing;
}

function stop([subject, causes]) {
  const name = subject === '*' ? 'all clusters' : subject;
  return html`<li class="row"><p>No node of <b>${name}</b> is replaced, because of ${causes.join(' and ')}.</p>${resume(subject, name)}</li>`;
}

export function stops() {
  const all = Object.entries(state.parts.stops);
  return all.length ? card('Stopped by Evenkeel', html`<ul class="list">${repeat(all, ([subject]) => subject, stop)}</ul>`) : nothing;
}
