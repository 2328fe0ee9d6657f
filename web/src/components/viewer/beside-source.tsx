// A form beside the study's record and full text, with a divider that can be dragged.
import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { BrowserCopy } from '../../api/browser-copy';
import { preferenceStore } from '../../api/storage';
import { StudySource } from './study-source';

const MIN_PERCENT = 20;
const MAX_PERCENT = 70;
const DEFAULT_PERCENT = 48;
const KEY_STEPS: Record<string, number> = { ArrowLeft: -2, ArrowRight: 2 };

export function BesideSource({ study, children }: { study: Schemas['StudyView']; children: ComponentChildren }) {
  const stored = new BrowserCopy<number>(preferenceStore, 'source width');
  const [percent, setPercent] = useState(() => stored.read() ?? DEFAULT_PERCENT);

  function resize(wanted: number) {
    const next = Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, wanted));
    setPercent(next);
    stored.write(next);
  }

  function drag({ currentTarget: divider, pointerId, clientX }: PointerEvent & { currentTarget: HTMLElement }) {
    if (!divider.hasPointerCapture(pointerId)) return;
    const { left, width } = divider.parentElement!.getBoundingClientRect();
    resize((100 * (clientX - left - divider.offsetWidth / 2)) / width);
  }

  return (
    <div class="columns writing" style={{ '--source-width': `${percent}%` }}>
      <StudySource study={study} />
      <div
        class="divider"
        role="separator"
        aria-orientation="vertical"
        aria-label="Width of the paper"
        aria-valuemin={MIN_PERCENT}
        aria-valuemax={MAX_PERCENT}
        aria-valuenow={Math.round(percent)}
        tabIndex={0}
        onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
        onPointerMove={drag}
        onKeyDown={({ key }) => KEY_STEPS[key] && resize(percent + KEY_STEPS[key])}
      />
      {children}
    </div>
  );
}
