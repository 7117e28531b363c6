// Shows the cluster configuration, one row per value. The service masks the secrets.

import {TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {configRows, getConfig} from '../../shared/api/config.ts';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';

export function ConfigPage(): ReactNode {
  const t = useTranslate();
  const [text, setText] = useState('');
  const resource = useResource(getConfig());
  const wanted = text.trim().toLowerCase();
  return (
    <>
      <PageHead title={t('config.page')} lead={t('config.lead')}>
        <TextInput
          data-filter
          type="search"
          aria-label={t('config.filter')}
          placeholder={t('config.filter')}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
      </PageHead>
      <ResourceView resource={resource} lines={12}>
        {(config) => (
          <Panel title={t('config.page')} flush>
            <table className="plain">
              <thead>
                <tr>
                  <th scope="col">{t('config.key')}</th>
                  <th scope="col">{t('config.value')}</th>
                </tr>
              </thead>
              <tbody>
                {configRows(config)
                  .filter(({key, value}) => `${key} ${value}`.toLowerCase().includes(wanted))
                  .map(({key, value}) => (
                    <tr key={key}>
                      <td className="mono quiet">{key}</td>
                      <td className="mono">{value}</td>
                    </tr>
                  ))}
              </tbody>
            </table>
          </Panel>
        )}
      </ResourceView>
    </>
  );
}
