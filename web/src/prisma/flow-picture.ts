/**
 * The PRISMA diagram as the source of an image. Its lines are broken for Arial, and smaller type keeps them in their boxes
 * where a wider font stands in. The file itself cannot change: a frozen report keeps its bytes.
 */
export const flowPicture = (svg: string): string =>
  `data:image/svg+xml,${encodeURIComponent(svg.replace('font-size="13"', 'font-size="12"'))}`;
