// Draws a figure in pixels, at the scale of the daemon's layout for journals.

/** The widest page, of 875 SVG pixels, is printed 190 mm wide. Its text then has 8 points. */
export const MM_PER_SVG_PIXEL = 190 / 875;
export const MM_PER_INCH = 25.4;
export const DPI = 450;

/** What every browser's canvas can hold. A page for a journal fits; a larger figure is drawn smaller. */
const MOST_PIXELS = 16_000_000;
const LONGEST_SIDE = 16_000;

export const svgUrl = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** In SVG pixels. */
export function sizeOf(svg: string): { width: number; height: number } {
  const [, width, height] = /^<svg [^>]*?width="(\d+)" height="(\d+)"/.exec(svg) ?? [];
  if (!width || !height) throw new Error('The figure does not state its size.');
  return { width: Number(width), height: Number(height) };
}

/** The pages of a figure that was requested with `journal`. The daemon escapes every other "<". */
export const pagesOf = (svg: string): string[] => svg.match(/<svg [^>]*data-page=.*?<\/svg>/gs) ?? [svg];

/** Does the page hold an uploaded PNG or JPEG file? */
export const hasPicture = (svg: string): boolean => svg.includes('<image href="data:image/');

/** On white. */
export async function draw(svg: string, dpi = DPI): Promise<OffscreenCanvasRenderingContext2D> {
  const image = new Image();
  image.src = svgUrl(svg);
  await image.decode();
  const { width, height } = sizeOf(svg);
  const scale = Math.min(
    (dpi * MM_PER_SVG_PIXEL) / MM_PER_INCH,
    Math.sqrt(MOST_PIXELS / (width * height)),
    LONGEST_SIDE / Math.max(width, height),
  );
  const canvas = new OffscreenCanvas(Math.round(width * scale), Math.round(height * scale));
  // Without alpha, a browser may give the letters coloured edges for an LCD.
  const context = canvas.getContext('2d', { willReadFrequently: true })!;
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}
