// The two compatibility promises, checked against release ec390ea.
import { after, before } from 'node:test';
import { parseOptions } from '../e2e/support/lib.mjs';
import { describePublicNames, describeStoredData } from './fleet-checks.mjs';
import { FleetRelease } from './fleet-release.mjs';

const release = new FleetRelease('ec390ea', parseOptions({}).otento);
before(() => release.start());
after(() => release.stop());

describePublicNames(release);
describeStoredData(release);
