// The button for signing in with the external identity provider, or a warning if the provider is unavailable.

import {Button, Divider} from '@mantine/core';
import type {ReactNode} from 'react';
import * as z from 'zod/mini';
import {object} from '../api/schema.ts';
import {Note} from '../kit/failure-note.tsx';
import {useResource} from '../resource/use-resource.ts';
import {useTranslate} from '../words/use-words.tsx';

const provider = object({enabled: z.boolean(), ready: z._default(z.boolean(), true)});

/** The return paths that the auth service accepts. Any other path is replaced with the home page. */
const place = /^\/(?:[\w.-]+\/?)*$/;

/** Renders nothing until the provider's state is known. The password form is always available. */
export function OutsideProvider(): ReactNode {
  const t = useTranslate();
  const {value} = useResource({path: '/api/auth/oidc', schema: provider});
  if (value === null || !value.enabled) return null;
  if (!value.ready) return <Note level="warning">{t('login.oidc-not-ready')}</Note>;
  const here = place.test(location.pathname) ? location.pathname : '/';
  return (
    <>
      <Divider label={t('login.or')} my="md" />
      <Button
        component="a"
        variant="default"
        fullWidth
        href={`/api/auth/oidc/start?${new URLSearchParams({to: here})}`}
      >
        {t('login.oidc')}
      </Button>
    </>
  );
}
