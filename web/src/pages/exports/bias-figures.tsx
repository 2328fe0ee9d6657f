import { useProject } from '../../api/context';
import { Loaded } from '../../ui/layout';
import { useRead } from '../../api/query';
import { FIGURES } from './results-downloads';

export function BiasFigures({ form }: { form: string }) {
  const { api } = useProject();
  const figures = useRead(['bias-figures', form], () =>
    Promise.all(
      FIGURES.map(async ({ name, label }) => ({
        label,
        svg: await (await api.file(`/forms/{form}/exports/${name}`, { form })).text(),
      })),
    ),
  );
  return (
    <Loaded from={figures}>
      {(items) =>
        items.map(({ label, svg }) => (
          <img
            key={label}
            class="diagram"
            alt={`Risk of bias: ${label}. The same judgements are in the CSV file above.`}
            src={`data:image/svg+xml,${encodeURIComponent(svg)}`}
          />
        ))
      }
    </Loaded>
  );
}
