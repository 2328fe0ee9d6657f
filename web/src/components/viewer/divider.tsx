const MIN_PERCENT = 20;
const MAX_PERCENT = 80;
const KEY_STEPS: Record<string, number> = { ArrowLeft: -2, ArrowRight: 2 };

type Props = { /** Of its parent's width, to its left. */ percent: number; onMove: (percent: number) => void };

/** The handle between the paper and the form, for the pointer and the arrow keys. */
export function Divider({ percent, onMove }: Props) {
  const move = (wanted: number) => onMove(Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, wanted)));

  function drag({ currentTarget: divider, pointerId, clientX }: PointerEvent & { currentTarget: HTMLElement }) {
    if (!divider.hasPointerCapture(pointerId)) return;
    const { left, width } = divider.parentElement!.getBoundingClientRect();
    move((100 * (clientX - left - divider.offsetWidth / 2)) / width);
  }

  return (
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
      onKeyDown={({ key }) => KEY_STEPS[key] && move(percent + KEY_STEPS[key])}
    />
  );
}
