# SPDX-License-Identifier: Apache-2.0
# Built by deploy/rpm/build. A file of the .deb that is not listed below fails the build.
Name: kmirrord-bridge
Version: %{deb_version}
Release: 1
Summary: %{deb_summary}
License: Apache-2.0
BuildArch: noarch
AutoReqProv: no
Requires: systemd
Requires(post): systemd
Requires(preun): coreutils findutils grep

%description
%include %{_topdir}/description

%install
cp -a %{_topdir}/data/. %{buildroot}

%post
set -- configure
%include %{_topdir}/postinst

%preun
[ "$1" -eq 0 ] || exit 0
set -- remove
%include %{_topdir}/prerm

%files
%defattr(-,root,root,0755)
%dir /etc/kmirrord
%config(noreplace) /etc/kmirrord/bridge.properties
/usr/lib/sysusers.d/*
/usr/lib/tmpfiles.d/*
/usr/share/doc/kmirrord-bridge
/usr/share/kmirrord
%license /usr/share/licenses/kmirrord-bridge
