// reference [--check]: writes the tables that are made from the sources, or checks that they are up to date.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { columnsPage } from './columns';
import { findingsPage } from './findings';
import { limitsPage } from './limits';
import { questionKindsModule, questionsPage } from './questions';

const PAGES = {
  'docs/api/limits.md': limitsPage,
  'docs/api/findings.md': findingsPage,
  'docs/api/questions.md': questionsPage,
  'docs/api/columns.md': columnsPage,
  'web/src/components/recipes/question-kinds.ts': questionKindsModule,
};

function update(path: string, page: string): void {
  if (existsSync(path) && readFileSync(path, 'utf8') === page) return;
  if (process.argv.includes('--check')) throw new Error(`${path} is out of date: run make reference`);
  writeFileSync(path, page);
}

for (const [path, make] of Object.entries(PAGES)) {
  try {
    update(path, make());
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 1;
  }
}
