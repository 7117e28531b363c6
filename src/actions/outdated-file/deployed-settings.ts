// Chooses the deployed copies of the configuration that are still current, and reads the hosts in them.

import type {PublicSettings} from '../../base/core/facts/deployed.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import {deployedControllers} from './deployed.ts';
import {isRecord} from './setting-differences.ts';

/**
 * A copy is left behind when its service is disabled, and would then differ for ever. So only the copies that this
 * configuration still writes count, unless there is none.
 */
export function deployedSettings(observed: Observed): readonly PublicSettings[] {
  const {config} = observed;
  const hasRecovery = config.database.auto_recovery && controllersWith(config, 'mariadb').length > 0;
  const copies = deployedControllers(observed)
    .flatMap(({controller, portalSettings, recoverySettings}) => [
      {settings: portalSettings, isCurrent: observersOf(config).includes(controller)},
      {settings: recoverySettings, isCurrent: hasRecovery},
    ])
    .filter(({settings}) => settings !== undefined);
  const current = copies.filter(({isCurrent}) => isCurrent);
  const chosen = (current.length > 0 ? current : copies).flatMap(({settings}) =>
    settings === undefined ? [] : [settings],
  );
  return [...new Map(chosen.map((settings) => [JSON.stringify(settings), settings])).values()];
}

/** The witness is one of them. */
export function controllersIn({nodes}: PublicSettings): readonly HostName[] {
  const controllers: unknown = isRecord(nodes) ? nodes['controllers'] : undefined;
  return Array.isArray(controllers) ? controllers.filter(isRecord).map(({hostname}) => String(hostname)) : [];
}
