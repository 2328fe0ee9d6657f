import { useGet } from '../../api/query';
import { REFRESH_MS } from '../../components/study/highlights';
import { OwnProgress } from '../../components/stages/own-progress';

export function LiveProgress({ stage }: { stage: string }) {
  const { value } = useGet('/stages/{stage}/progress', { stage }, undefined, { refetchInterval: REFRESH_MS });
  return value ? <OwnProgress progress={value} /> : <div class="own-progress" />;
}
