import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { problemOf } from '../../api/project-api';
import { useProject } from '../../api/context';
import { Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { parseTerms } from '../../rules/terms';

const MAX_TERMS = 500;
const MAX_TERM_LENGTH = 100;

function checkedTerms(text: string): string[] {
  const terms = parseTerms(text);
  const long = terms.find((term) => term.length > MAX_TERM_LENGTH);
  if (long) throw new Error(`“${long.slice(0, 40)}…” is too long. A term can have ${MAX_TERM_LENGTH} characters.`);
  if (terms.length > MAX_TERMS) throw new Error(`Each list can have ${MAX_TERMS} terms; one has ${terms.length}.`);
  return terms;
}

type Props = { terms: Schemas['HighlightsView']; onClose: () => void };

export function TermsDialog({ terms, onClose }: Props) {
  const { api } = useProject();
  const [base] = useState(terms);

  async function save(data: FormData) {
    const [include, exclude] = ['include', 'exclude'].map((kind) => checkedTerms(textOf(data, kind)));
    try {
      await api.post('/highlights', {}, { baseVersion: base.version, include, exclude });
    } catch (error) {
      if (!problemOf(error, 'StaleBase')) throw error;
      throw new Error('A colleague has just changed the terms. Copy your additions, close this and open it again.', {
        cause: error,
      });
    }
    onClose();
  }

  return (
    <Dialog title="Terms to highlight" onClose={onClose}>
      <Form submit="Save the terms" onSubmit={save}>
        <p class="muted">
          One word or phrase on each line. <code>random*</code> finds random, randomised and randomly. The whole team
          sees them, and no vote changes.
        </p>
        <Field label="Terms that suggest inclusion">
          <textarea name="include" rows={4} defaultValue={base.include.join('\n')} />
        </Field>
        <Field label="Terms that suggest exclusion">
          <textarea name="exclude" rows={4} defaultValue={base.exclude.join('\n')} />
        </Field>
      </Form>
      <form method="dialog">
        <button class="quiet">Cancel</button>
      </form>
    </Dialog>
  );
}
