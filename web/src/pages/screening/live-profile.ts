import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { REFRESH_MS } from '../../components/study/highlights';

export const useLiveProfile = ({ profileId }: Schemas['StageView']) =>
  useGet('/profiles/{profile}', { profile: profileId! }, undefined, { refetchInterval: REFRESH_MS });
