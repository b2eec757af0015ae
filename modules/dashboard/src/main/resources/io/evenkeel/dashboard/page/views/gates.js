import { html, nothing, repeat } from '../lit.js';
import { now } from '../state.js';
import { ahead, badge, count, folded } from './widgets.js';

const WORST_FIRST = ['blocks', 'waits', 'passes'];

export const passes = ({ effect }) => effect === 'passes';

/** Only the gate catch-up offers --force. Its detail, which is right above the command, names what would be lost. */
function remedy({ gate, remedies }) {
  if (!remedies.length) return nothing;
  const command = html`<p><code>${remedies.join(' && ')}</code></p>`;
  return gate === 'catch-up'
    ? html`<div class="callout bad"><b>Forcing this gate can lose data, as described above.</b>${command}</div>`
    : command;
}

const noControl = () => nothing;

const row = (gate, control) => html`
  <li>
    ${gate.answer === 'SKIPPED' ? badge('no data') : badge(gate.effect)}<b>${gate.gate}</b>
    <div>
      <p class="muted">${gate.rule}.</p>
      Found: ${gate.detail} ${Date.parse(gate.nextCheckAt) > now() ? html`(may change ${ahead(gate.nextCheckAt)})` : nothing}
      ${control(gate)}
    </div>
  </li>`;

/** Lists the gates, with those that do not pass first. `control` replaces the command that unblocks a gate. */
export function gates(answers, control = remedy) {
  const sorted = answers.toSorted((a, b) => WORST_FIRST.indexOf(a.effect) - WORST_FIRST.indexOf(b.effect));
  return html`<ul class="gates">${repeat(sorted, ({ gate }) => gate, (gate) => row(gate, control))}</ul>`;
}

/** Lists the gates that do not pass and those that `isShown` selects, and folds the others away. */
export function openGates(answers, control, isShown = () => false) {
  const passed = answers.filter((gate) => passes(gate) && !isShown(gate));
  return html`
    ${gates(answers.filter((gate) => !passed.includes(gate)), control)}
    ${folded(`${count(passed.length, 'gate')} passed`, passed, (items) => gates(items, control))}`;
}

/** Folds all gates away. It offers no commands, because these results may be from the past. */
export function foldedGates(answers) {
  const open = answers.filter((gate) => !passes(gate)).map(({ gate }) => gate);
  const summary = `${answers.length - open.length} of ${count(answers.length, 'gate')} passed`;
  return folded(open.length ? `${summary}. Not passed: ${open.join(', ')}` : summary, answers, (items) => gates(items, noControl));
}
