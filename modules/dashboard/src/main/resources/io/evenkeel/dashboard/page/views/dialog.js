import { call, poll } from '../api.js';
import { html, nothing, render } from '../lit.js';
import { isStale, state, update } from '../state.js';
import { foldedGates, openGates } from './gates.js';
import { address, empty, warning } from './widgets.js';

const NOTICE_MS = 5_000;

/** Opens the dialog for a button of actions.js. With `confirm`, it shows a preview, and the user must type that name. */
export const openDialog = (action) => new ActionDialog(action).open();

const facts = (heading, lines) => (lines.length
  ? html`<section class="callout warn facts" aria-label=${heading}><h3>${heading}</h3>${lines.map((line) => html`<p>${line}.</p>`)}</section>`
  : nothing);

class ActionDialog {
  element = document.createElement('dialog');
  forced = new Set();

  constructor(action) {
    this.action = action;
  }

  open() {
    this.element.setAttribute('aria-labelledby', 'dialog-title');
    this.element.onclose = () => {
      this.stopPolling?.();
      removeEventListener('statechange', this.draw);
      this.element.remove();
    };
    addEventListener('statechange', this.draw);
    if (this.action.confirm) this.followPreview();
    this.draw();
    document.body.appendChild(this.element).showModal();
  }

  field(name) {
    return this.element.querySelector(`input[name=${name}]`);
  }

  subject() {
    return { ...this.action.parameters, ...(this.forced.size && { force: [...this.forced].join() }) };
  }

  parameters() {
    const typed = ['reason', 'for'].filter((name) => this.field(name)).map((name) => [name, this.field(name).value]);
    return { ...this.subject(), ...Object.fromEntries(typed), ...(this.version && { version: this.version }) };
  }

  followPreview() {
    this.stopPolling?.();
    this.version = null;
    this.stopPolling = poll(`${this.action.path}/preview`, this.subject(), ({ value, error }) => {
      this.previewError = error?.message;
      if (value) {
        if (this.version && this.version !== value.version && !this.sending) this.askAgain();
        if (!this.sending) Object.assign(this, { preview: value, version: value.version });
      }
      this.draw();
    });
  }

  askAgain() {
    this.changed = true;
    this.field('confirm').value = '';
  }

  toggleForce(gate) {
    if (!this.forced.delete(gate)) this.forced.add(gate);
    this.field('confirm').value = '';
    this.followPreview();
    this.draw();
  }

  isReady() {
    const { confirm, needsData } = this.action;
    const confirmed = this.version && this.preview.allowed && this.field('confirm').value.trim() === confirm;
    return !this.sending && !(needsData && isStale()) && (!confirm || confirmed);
  }

  submit = async (event) => {
    event.preventDefault();
    const { method, path, confirm, done } = this.action;
    Object.assign(this, { sending: true, error: '' });
    this.draw();
    try {
      const { incident } = await call(method, path, this.parameters());
      this.element.close();
      update({ notice: done });
      setTimeout(() => state.notice === done && update({ notice: '' }), NOTICE_MS);
      if (confirm) {
        update({ sentIncident: incident });
        location.hash = address('incident', incident);
      }
    } catch (error) {
      if (error.status === 409) this.askAgain();
      else this.error = error.message;
      // Report the failure even if the dialog was closed. Otherwise the user would assume that the hold is in force.
      if (!this.element.open) update({ notice: `${this.action.title} has FAILED: ${error.message}` });
      this.sending = false;
      this.draw();
    }
  };

  previewView() {
    if (!this.preview) return html`<p class="muted">Checking the gates…</p>`;
    const { gates, forceable, risks, steps, warnings, losses, checks } = this.preview;
    const isForced = ({ gate }) => this.forced.has(gate);
    const override = ({ gate, answer }) => forceable.includes(gate) && (!['YES', 'SKIPPED'].includes(answer) || this.forced.has(gate))
      ? html`<label class="check"><input type="checkbox" .checked=${this.forced.has(gate)}
          @change=${() => this.toggleForce(gate)}> Override ${gate} once</label>
          <p class="callout bad">${risks[gate]}</p>`
      : nothing;
    return html`
      ${facts('What would be lost', losses)}${facts('Check first', checks)}
      ${warnings.map(warning)}
      <div role="group" aria-label="Gates">${steps.length ? openGates(gates, override, isForced) : foldedGates(gates)}</div>
      ${steps.length ? html`<p><b>Steps:</b> ${steps.join(' → ')}</p>` : nothing}`;
  }

  draw = () => {
    const { title, text, note, verb, method, confirm, reason = '', duration, command, needsData, needsReason } = this.action;
    // A dialog with a preview focuses its title. Otherwise the keyboard of a phone would cover the preview.
    render(html`
      <form @submit=${this.submit} @input=${this.draw} autocomplete="off">
        <h2 id="dialog-title" tabindex=${confirm ? -1 : nothing} ?autofocus=${confirm}>${title}</h2>
        ${text ? empty(text) : nothing}
        ${confirm && this.previewView()}
        ${note && empty(note)}
        ${this.changed && html`
          <p class="callout bad" role="alert"><b>The situation has changed.</b>
            ${this.preview?.allowed ? 'Check the gates, and confirm again.' : 'This is not possible now.'}</p>`}
        ${warning(needsData && isStale() && 'The data is out of date, so you cannot send this command.')}
        <div class="fields">
          ${method === 'POST' || needsReason ? html`<label>Reason <input name="reason" required pattern=".*\\S.*" title="Say why you do this" value=${reason}></label>` : nothing}
          ${duration && html`<label>Duration <input name="for" required value=${duration}></label>`}
          ${confirm && html`<label><span>Type <b>${confirm}</b> to confirm</span> <input name="confirm" autocapitalize="off" autocorrect="off" spellcheck="false"></label>`}
        </div>
        <code>${command({ reason, for: duration, ...this.parameters() })}</code>
        ${warning(this.error || this.previewError)}
        <div class="buttons end">
          <button type="button" @click=${() => this.element.close()}>${this.sending ? 'Close' : 'Cancel'}</button>
          <button class="primary" ?disabled=${!this.isReady()}>${this.sending ? 'Sending…' : verb}</button>
        </div>
      </form>`, this.element);
  };
}
