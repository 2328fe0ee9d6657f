import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { PdfView } from './pdf-view';

export function PdfToolbar({ view, children }: { view: PdfView; children?: ComponentChildren }) {
  const [query, setQuery] = useState('');
  const { matches } = view;
  const button = (label: string, sign: string, onClick: () => void) => (
    <button type="button" aria-label={label} title={label} onClick={onClick}>
      {sign}
    </button>
  );
  return (
    <div class="row tight pdf-toolbar" data-repeatable>
      <input
        type="search"
        aria-label="Search the PDF"
        placeholder="Search the PDF"
        onInput={({ currentTarget: { value } }) => {
          setQuery(value);
          view.find(value);
        }}
        onKeyDown={(event) => event.key === 'Enter' && view.find(query, event.shiftKey)}
      />
      <small role="status">{matches && (matches.total ? `${matches.current} of ${matches.total}` : 'No match')}</small>
      {query && button('Previous match', '↑', () => view.find(query, true))}
      {query && button('Next match', '↓', () => view.find(query))}
      {button('Zoom out', '−', () => view.zoom(-2))}
      {button('Zoom in', '+', () => view.zoom(2))}
      {button('Fit the width', '↔', () => view.fitWidth())}
      {button('Rotate', '↻', () => view.rotate())}
      <small>
        Page {view.page} of {view.pageCount}
      </small>
      {children}
    </div>
  );
}
