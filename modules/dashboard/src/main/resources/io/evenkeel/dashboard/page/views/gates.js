import { html, nothing, repeat } from '../lit.js';
import { now } from '../state.js';
import { ahead, badge } from './widgets.js';

const ANSWERS = { YES: 'passes', SKIPPED: 'no data', WAIT: 'waits', NO: 'blocks' };

export const passes = ({ answer }) => answer === 'YES' || answer === 'SKIPPED';

const row = (gate, control) => html`
  <li>
    ${badge(gate.answer, ANSWERS[gate.answer])}<b>${gate.gate}</b>
    <div class=${passes(gate) ? 'muted' : nothing}>
      ${gate.detail} ${Date.parse(gate.nextCheckAt) > now() ? html`(may change ${ahead(gate.nextCheckAt)})` : nothing}
      ${control ? control(gate) : gate.remedies.length ? html`<p><code>${gate.remedies.join(' && ')}</code></p>` : nothing}
    </div>
  </li>`;

/** Those that do not pass come first. `control` replaces the command that ends a block. */
export function gates(answers, control) {
  const sorted = answers.toSorted((a, b) => passes(a) - passes(b));
  return html`<ul class="gates">${repeat(sorted, ({ gate }) => gate, (gate) => row(gate, control))}</ul>`;
}
