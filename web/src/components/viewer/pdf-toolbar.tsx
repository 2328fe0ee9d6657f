import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Icon, type IconName } from '../../ui/icon';
import type { PdfView } from './pdf-view';

export function PdfToolbar({ view, children }: { view: PdfView; children?: ComponentChildren }) {
  const [query, setQuery] = useState('');
  const { matches } = view;
  const button = (label: string, icon: IconName, onClick: () => void) => (
    <button type="button" aria-label={label} title={label} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
  return (
    <>
      <div class="pdf-search" data-repeatable>
        <input
          type="search"
          aria-label="Search the PDF"
          placeholder="Search"
          onInput={({ currentTarget: { value } }) => {
            setQuery(value);
            view.find(value);
          }}
          onKeyDown={(event) => event.key === 'Enter' && view.find(query, event.shiftKey)}
        />
        <small role="status">
          {matches && (matches.total ? `${matches.current} of ${matches.total}` : 'No match')}
        </small>
        {query && button('Previous match', 'up', () => view.find(query, true))}
        {query && button('Next match', 'down', () => view.find(query))}
      </div>
      <small class="pdf-page">
        <span class="visually-hidden">Page </span>
        {view.page} / {view.pageCount}
      </small>
      <div class="pdf-zoom" data-repeatable>
        {button('Zoom out', 'minus', () => view.zoom(-2))}
        {button('Zoom in', 'plus', () => view.zoom(2))}
        {button('Fit the width', 'width', () => view.fitWidth())}
        {button('Rotate', 'rotate', () => view.rotate())}
      </div>
      {children}
    </>
  );
}
