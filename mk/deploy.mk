# The files in deploy/ and systemd/, held against the programs, types and schemas they are for. The schemas come
# from npm, helm and kubectl from the PATH or conda-forge, promtool from the PATH or an unpacked Debian package.

DEPLOY         = $(BUILD)/deploy
DEPLOY_TOOLS   = $(DEPLOY)/tools
DEPLOY_SRCS    = $(wildcard tests/deploy/*.ts tests/deploy/support/*.ts tests/http/support/*.ts)

.PHONY: check-deploy

$(DEPLOY_TOOLS)/made: tools/fetch-conda-program tools/fetch-debian-program
	@mkdir -p $(@D)
	@tools/fetch-conda-program helm kubernetes-helm $(abspath $(@D))
	@tools/fetch-conda-program kubectl kubernetes-client $(abspath $(@D))
	@tools/fetch-debian-program prometheus /usr/bin/promtool $(@D)
	@touch $@

$(DEPLOY)/compiled: $(NPM_PACKAGES) $(DEPLOY_SRCS)
	@echo '  ESBUILD tests/deploy'
	@rm -rf $(DEPLOY)/deploy $(DEPLOY)/http
	@$(STRIP_TYPES) --outbase=tests --outdir=$(@D) $(DEPLOY_SRCS)
	@touch $@

# check-deploy: do the units, images, manifests, the chart, alerts and docs/operating/operating.md fit the daemon and what reads them?
check-deploy: $(DEPLOY)/compiled $(DEPLOY_TOOLS)/made $(PROGRAMS) manual $(RELEASES_DIR)/$(NEWEST)/evidenced
	@$(MAKE) --no-print-directory install PREFIX=$(abspath $(DEPLOY))/installed >$(DEPLOY)/install.log
	@RELEASES_DIR=$(abspath $(RELEASES_DIR)) $(RUN_NODE) $(DEPLOY)/deploy

# The Debian package as its users meet it: installed on a fresh system, booted in a container that has only a loopback.

PACKAGE_CHECK = $(BUILD)/package
UNPACKED      = $(PACKAGE_CHECK)/unpacked
DEBIAN_SUITE  = $(shell . /etc/os-release && [ "$$ID" = debian ] && echo "$$VERSION_CODENAME")
CAN_BOOT      = $(and $(filter 0,$(shell id -u)),$(DEBIAN_SUITE),$(shell command -v mmdebstrap),$(shell command -v systemd-nspawn),$(shell command -v dh))

.PHONY: check-package run-package-test

# Debian with nothing of evidenced installed. The dependencies are in apt's cache, because the test has no network.
$(PACKAGE_CHECK)/root.made: debian/control mk/libraries
	@echo '  MMDEBSTRAP $(DEBIAN_SUITE)'
	@rm -rf $(PACKAGE_CHECK)/root && mkdir -p $(@D)
	@mmdebstrap --quiet --variant=apt --include=systemd-sysv,dbus,sudo --skip=cleanup/apt \
	    --customize-hook="upload $$(echo $(DIST)/evidenced_*.deb) /tmp/evidenced.deb" \
	    --customize-hook='chroot "$$1" env -u APT_CONFIG apt-get install -qq --install-recommends --download-only /tmp/evidenced.deb caddy' \
	    $(DEBIAN_SUITE) $(PACKAGE_CHECK)/root
	@cd $(PACKAGE_CHECK)/root/etc && echo localhost >hostname && echo 127.0.0.1 localhost >hosts && rm -f resolv.conf
	@touch $@

# check-package: build the last commit's package, and follow the README with it under systemd and Caddy (as root)
check-package: $(NPM_PACKAGES)
	@if [ -n '$(CAN_BOOT)' ]; then \
	    mkdir -p $(PACKAGE_CHECK); \
	    $(MAKE) deb >$(PACKAGE_CHECK)/deb.log 2>&1 || { tail -n 40 $(PACKAGE_CHECK)/deb.log; exit 1; }; \
	    $(MAKE) --no-print-directory run-package-test; \
	else \
	    echo 'skipped: check-package needs root on Debian, and: sh deploy/bootstrap check-package'; \
	    mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE); \
	fi

# With the package that is in $(DIST).
run-package-test: $(PACKAGE_CHECK)/root.made
	@rm -rf $(PACKAGE_CHECK)/tests $(UNPACKED)
	@dpkg-deb -x $(DIST)/evidenced_*.deb $(UNPACKED)
	@INSTALLED_DOCS=$(UNPACKED)/usr/share/doc/evidenced $(NODE) --test tests/docs/links.test.mjs
	@$(NODE) tests/tutorial/run.mjs $(UNPACKED)/usr/share/doc/evidenced/docs/api/tutorial.md $(UNPACKED)/usr/bin
	@$(ESBUILD) --platform=node --packages=external --sourcemap --outdir=$(PACKAGE_CHECK)/tests tests/console/package/*.test.ts
	@NODE=$(NODE) SYSTEM_ROOT=$(abspath $(PACKAGE_CHECK))/root DIST=$(abspath $(DIST)) unshare --net \
	    sh -c 'ip link set lo up && exec "$$@"' sh tests/http/run -t $(BUILD)/totals/check-package@$(PROFILE) $(PACKAGE_CHECK)/tests

# The image as its users meet it: built and run by docker-compose, against a Podman service that the test starts.

CONTAINER_CHECK = $(BUILD)/container
BASE_IMAGE      = $(shell sed -n 's/^FROM \([^ ]*\)$$/\1/p' deploy/Dockerfile)

.PHONY: check-container

# check-container: build the image, and run the README's example and compose.embedded.yaml with it
check-container: $(NPM_PACKAGES)
	@mkdir -p $(BUILD)/totals && rm -rf $(CONTAINER_CHECK)/tests
	@if podman image exists $(BASE_IMAGE) 2>/dev/null && \
	    tools/fetch-conda-program docker-compose docker-compose $(abspath $(CONTAINER_CHECK)) && [ -x $(CONTAINER_CHECK)/docker-compose ]; then \
	    $(ESBUILD) --platform=node --packages=external --sourcemap --outdir=$(CONTAINER_CHECK)/tests tests/container/*.test.ts && \
	    DOCKER_COMPOSE=$(abspath $(CONTAINER_CHECK))/docker-compose EVIDENCED_FILE_TIMEOUT=5400 $(RUN_NODE) $(CONTAINER_CHECK)/tests; \
	else \
	    echo 'skipped: check-container needs docker-compose or micromamba, and: sh deploy/bootstrap check-container && podman pull $(BASE_IMAGE) docker.io/mambaorg/micromamba:2'; \
	    echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE); \
	fi
