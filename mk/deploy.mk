# The files in deploy/ and systemd/, held against the programs, types and schemas they are for. The schemas come
# from npm, helm and kubectl from the PATH or conda-forge, promtool from the PATH or an unpacked Debian package.

DEPLOY         = $(BUILD)/deploy
DEPLOY_MODULES = tests/deploy/node_modules
DEPLOY_TOOLS   = $(DEPLOY)/tools
DEPLOY_SRCS    = $(wildcard tests/deploy/*.ts tests/deploy/support/*.ts) tests/http/support/daemon.ts

CHECK_FULL_STAGES += check-deploy@test

.PHONY: check-deploy

$(DEPLOY_MODULES)/.package-lock.json: tests/deploy/package.json tests/deploy/package-lock.json tests/deploy/.npmrc
	@echo '  NPM tests/deploy'
	@cd tests/deploy && { $(NPM_CI) || $(NPM_CI); }
	@touch $@

$(DEPLOY_TOOLS)/made: tools/fetch-conda-program tools/fetch-debian-program
	@mkdir -p $(@D)
	@tools/fetch-conda-program helm kubernetes-helm $(abspath $(@D))
	@tools/fetch-conda-program kubectl kubernetes-client $(abspath $(@D))
	@tools/fetch-debian-program prometheus /usr/bin/promtool $(@D)
	@touch $@

$(DEPLOY)/tsconfig.json: mk/deploy.mk
	@mkdir -p $(@D)
	@ln -sfn $(abspath $(DEPLOY_MODULES)) $(@D)/node_modules
	@printf '{"type":"module"}\n' >$(@D)/package.json
	@printf '{"extends":"%s","compilerOptions":{"rootDir":"%s","outDir":"."},"include":["%s"]}\n' \
	    $(abspath tests/http/tsconfig.json) $(abspath tests) '$(abspath tests/deploy)/**/*.ts' >$@

$(DEPLOY)/compiled: $(DEPLOY)/tsconfig.json $(DEPLOY_MODULES)/.package-lock.json tests/http/tsconfig.json $(DEPLOY_SRCS)
	@echo '  TSC tests/deploy'
	@rm -rf $(DEPLOY)/deploy $(DEPLOY)/http
	@$(DEPLOY_MODULES)/.bin/tsc --noCheck -p $(DEPLOY)/tsconfig.json
	@touch $@

## make check-deploy    do the units, images, manifests, the chart, alerts and docs/operating/operating.md fit the daemon and what reads them?
check-deploy: $(DEPLOY)/compiled $(DEPLOY_TOOLS)/made $(PROGRAMS) manual
	@$(MAKE) --no-print-directory install PREFIX=$(abspath $(DEPLOY))/installed >$(DEPLOY)/install.log
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(DEPLOY)/deploy
