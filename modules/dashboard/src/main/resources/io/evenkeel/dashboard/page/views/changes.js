import { html } from '../lit.js';
import { state } from '../state.js';
import { ago, card, folded, none } from './widgets.js';

const SHOWN = 7;

const list = (items) => html`<dl>${items.map(({ at, text }) => html`<dt>${ago(at)}</dt><dd>${text}</dd>`)}</dl>`;

export function changes() {
  const items = state.parts.changes;
  return card('Last hour', items.length
    ? html`${list(items.slice(0, SHOWN))}${folded(`${items.length - SHOWN} more`, items.slice(SHOWN), list)}`
    : none('Nothing has changed.'));
}
