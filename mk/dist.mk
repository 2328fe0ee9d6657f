# Release files, in build/dist. They contain the last commit, not uncommitted changes.

DIST      = $(BUILD)/dist
DIST_NAME = evidenced-$(VERSION)
DIST_TREE = $(DIST)/$(DIST_NAME)

.PHONY: dist deb

## make dist            the release tarball, with configure and the built console
dist:
	rm -rf $(DIST) && mkdir -p $(DIST)
	git archive --prefix=$(DIST_NAME)/ HEAD | tar -x -C $(DIST)
	$(MAKE) -C $(DIST_TREE) BUILD=build console
	cd $(DIST_TREE) && autoconf && rm -rf autom4te.cache build && find . -name node_modules -prune -exec rm -rf {} +
	printf 'evidenced (%s) unstable; urgency=medium\n\n  * See CHANGELOG.md.\n\n -- %s  %s\n' $(VERSION) \
	    "$$(sed -n 's/^Maintainer: //p' debian/control)" "$$(git log -1 --format=%cD)" >$(DIST_TREE)/debian/changelog
	tar -C $(DIST) --sort=name --owner=0 --group=0 --mtime=@$$(git log -1 --format=%ct) -czf $(DIST_TREE).tar.gz $(DIST_NAME)

## make deb             a Debian package for this system, built from that tarball; needs: sh deploy/bootstrap package
deb: dist
	rm -rf $(DIST_TREE) && tar -C $(DIST) -xzf $(DIST_TREE).tar.gz
	cd $(DIST_TREE) && MAKEFLAGS= PROFILE=release BUILD=build dpkg-buildpackage --build=binary --no-sign
