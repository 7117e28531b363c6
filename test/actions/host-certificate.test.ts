// The certificate that a host gets from one of the cluster's CAs.

import {X509Certificate} from 'node:crypto';
import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {createCertificateAuthority} from '../../src/engine/runner/certificate-authority.ts';
import {scratchHost} from '../support/scratch-host.ts';

it("has the address as its common name, but not first, where MariaDB 10.5's state transfer misreads it", async () => {
  const host = scratchHost({chgrp: ''}, {'/authority': await createCertificateAuthority(Date.now())});
  const issued = host.run(programText('host/certificate.sh'), 'issue', '.', '10.0.0.101', 'mysql', 'authority');
  expect(issued).toMatchObject({status: 0});
  expect(new X509Certificate(host.read('host.crt')).subject.split('\n').indexOf('CN=10.0.0.101')).toBeGreaterThan(0);
});
