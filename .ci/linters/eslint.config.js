// @ts-nocheck: the two packages are installed outside the checkout, where tsc does not look for their types.
const js = require('@eslint/js');
const globals = require('globals');

const dashboard = ['modules/dashboard/src/main/**'];

module.exports = [
  js.configs.recommended,
  { files: dashboard, languageOptions: { globals: globals.browser } },
  { ignores: dashboard, languageOptions: { globals: globals.node } },
];
