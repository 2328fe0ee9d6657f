import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const exempt = readFileSync(new URL('exempt', import.meta.url), 'utf8').trim().split('\n');

export default [
  { ignores: ['build/', 'build-*/', 'web/dist/', ...exempt] },
  js.configs.recommended,
  ...typescript.configs.recommended,
  {
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
    rules: { '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }] },
  },
  // Tests inspect raw JSON responses. No type checker finds a name that they forgot to import.
  {
    files: ['tests/**'],
    languageOptions: { globals: { NodeJS: false, RequestInit: false, ResponseInit: false } }, // types
    rules: { '@typescript-eslint/no-explicit-any': 'off', 'no-undef': 'error' },
  },
];
