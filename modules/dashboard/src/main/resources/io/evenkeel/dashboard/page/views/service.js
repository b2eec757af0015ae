import { html } from '../lit.js';
import { state } from '../state.js';
import { openGates, passes } from './gates.js';
import { history } from './history.js';
import { picture } from './services.js';
import { card, empty, forecast, loaded, warning } from './widgets.js';

function readiness({ possible, gates, problems }) {
  if (possible) return 'YES';
  const needsApproval = gates.some((gate) => !passes(gate)) && gates.every((gate) => passes(gate) || gate.gate === 'approval');
  return needsApproval && !problems.length ? 'NEEDS_APPROVAL' : 'NO';
}

/** These gates judge an assumed failure, so there is no incident that a command could approve. */
const withoutApproval = (gates) => gates.map((gate) => (gate.gate === 'approval' ? { ...gate, remedies: [] } : gate));

export function service(name) {
  const known = state.parts[`service/${name}`];
  return html`
    ${known && card('Service', picture(known, Infinity))}
    ${loaded((check) => card('Would a failover work now?', html`
      ${check.problems.map(warning)}
      ${check.notProtected.map((text) => warning(`Not protected: ${text}`))}
      ${empty('These results assume that the active cluster has failed.')}
      ${openGates(withoutApproval(check.gates))}
      ${check.notChecked.map((text) => empty(`Not checked: ${text}`))}`, forecast(readiness(check))))}
    ${history(name)}`;
}
