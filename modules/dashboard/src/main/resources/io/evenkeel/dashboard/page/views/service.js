import { html } from '../lit.js';
import { state } from '../state.js';
import { openGates } from './gates.js';
import { history } from './history.js';
import { picture } from './services.js';
import { card, empty, forecast, loaded, warning } from './widgets.js';

export function service(name) {
  const known = state.parts[`service/${name}`];
  return html`
    ${known && card('Service', picture(known, Infinity))}
    ${loaded((check) => card('Would a failover work now?', html`
      ${check.problems.map(warning)}
      ${check.notProtected.map((text) => warning(`Not protected: ${text}`))}
      ${empty('These results assume that the active cluster has failed.')}
      ${openGates(check.gates)}
      ${check.notChecked.map((text) => empty(`Not checked: ${text}`))}`, forecast(check.possible ? 'YES' : 'NO')))}
    ${history(name)}`;
}
