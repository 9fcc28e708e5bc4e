// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// RGW options for authentication and authorization: Swift, Keystone, LDAP and Open Policy Agent.
    static let gatewayAccounts = """
        rgw_swift_auth_entry str advanced @rgw &rgw_swift_url =auth
         URL path at which the gateway serves its built-in Swift authentication
        rgw_swift_tenant_name str advanced @rgw &rgw_swift_account_in_url
         Fixed account name that Swift URLs must carry as /AUTH_NAME; empty requires none
        rgw_swift_account_in_url bool advanced @rgw &rgw_swift_tenant_name
         Expect the account as /AUTH_ACCOUNT in Swift URLs, which allows access across tenants
        rgw_swift_enforce_content_length bool advanced @rgw
         Buffer Swift listings to send them with a Content-Length, instead of streaming them in chunks
        rgw_keystone_url str basic @rgw
         Base URL of the OpenStack Keystone service that authenticates users
        rgw_keystone_admin_token str advanced -umbrella @rgw
         Static token for RGW's own calls to Keystone; a service user with a password is safer
        rgw_keystone_admin_token_path str advanced -umbrella @rgw
         File to read the static Keystone token from, in preference to rgw_keystone_admin_token
        rgw_keystone_admin_user str advanced @rgw
         Service user as which RGW authenticates to Keystone to validate tokens
        rgw_keystone_admin_password str advanced @rgw
         Password of rgw_keystone_admin_user
        rgw_keystone_admin_password_path str advanced @rgw
         File to read the Keystone service user's password from, in preference to rgw_keystone_admin_password
        rgw_keystone_admin_tenant str advanced @rgw
         Tenant of rgw_keystone_admin_user, for Keystone v2 or when no project is set
        rgw_keystone_admin_project str advanced @rgw
         Keystone v3 project of rgw_keystone_admin_user
        rgw_keystone_admin_domain str advanced @rgw
         Keystone v3 domain of rgw_keystone_admin_user
        rgw_keystone_service_token_enabled bool advanced +quincy @rgw \
        &rgw_keystone_service_token_accepted_roles &rgw_keystone_expired_token_cache_expiration
         Accept an expired Keystone user token if a valid X-Service-Token accompanies it
        rgw_keystone_service_token_accepted_roles str advanced +quincy @rgw \
        &rgw_keystone_service_token_enabled =admin
         Comma-separated Keystone roles, one of which a service token must have
        rgw_keystone_expired_token_cache_expiration int advanced +quincy @rgw \
        &rgw_keystone_service_token_enabled =3600
         Seconds for which RGW caches an expired user token that a service token vouched for
        rgw_keystone_barbican_user str advanced @rgw
         Keystone user as which RGW fetches encryption keys from Barbican
        rgw_keystone_barbican_password str advanced @rgw
         Password of rgw_keystone_barbican_user
        rgw_keystone_barbican_tenant str advanced @rgw
         Tenant of rgw_keystone_barbican_user, for Keystone v2 or when no project is set
        rgw_keystone_barbican_project str advanced @rgw
         Keystone v3 project of rgw_keystone_barbican_user
        rgw_keystone_barbican_domain str advanced @rgw
         Keystone v3 domain of rgw_keystone_barbican_user
        rgw_keystone_api_version int advanced -tentacle @rgw =2
         Keystone Identity API that RGW speaks: 2 or 3
        rgw_keystone_accepted_roles str advanced @rgw =Member, admin
         Comma-separated Keystone roles, one of which a user needs to access the gateway
        rgw_keystone_accepted_admin_roles str advanced @rgw
         Comma-separated Keystone roles that make a user an RGW administrator
        rgw_keystone_accepted_reader_roles str advanced +squid @rgw
         Comma-separated Keystone roles that, if also listed as admin roles, give read-only access to \
        everything
        rgw_keystone_token_cache_size int advanced @rgw =10000
         Validated Keystone tokens that each gateway caches
        rgw_keystone_token_cache_ttl int advanced +umbrella @rgw =300
         Seconds for which a secret from Keystone is cached
        rgw_keystone_verify_ssl bool advanced @rgw =true
         Check the TLS certificate of the Keystone server
        rgw_keystone_scope_enabled bool advanced +squid -tentacle +tentacle.5 @rgw
         Add the Keystone project, domain and roles of a request to the operations log
        rgw_keystone_scope_include_user bool advanced +squid -tentacle +tentacle.5 @rgw
         Log the names of Keystone identities, and not only their ids
        rgw_keystone_scope_include_roles bool advanced +squid -tentacle +tentacle.5 @rgw =true
         Log the Keystone roles of a request along with its scope
        rgw_keystone_implicit_tenants str advanced @rgw |false |true |swift |s3 |both |0 |1 |none =false
         APIs for which each Keystone project gets its own RGW tenant, and so its own bucket namespace
        rgw_cross_domain_policy str advanced @rgw =<allow-access-from domain="*" secure="false" />
         XML rules that the Swift API serves in /crossdomain.xml
        rgw_healthcheck_disabling_path str dev @rgw
        rgw_s3_auth_use_rados bool advanced @rgw =true
         Check S3 signatures against the access keys that RGW itself stores
        rgw_s3_auth_use_keystone bool advanced @rgw
         Check S3 signatures against EC2 credentials in Keystone
        rgw_s3_auth_order str advanced @rgw =sts, external, local
         Sequence in which S3 credentials are tried with STS, external services (Keystone, LDAP) and local \
        users
        rgw_s3_auth_disable_signature_url bool advanced +quincy -reef +squid @rgw
         Reject S3 requests that use presigned URLs
        rgw_barbican_url str advanced @rgw
         Base URL of the OpenStack Barbican service that holds SSE-KMS keys
        rgw_ldap_uri str advanced @rgw =ldaps://<ldap.your.domain>
         LDAP servers that authenticate S3 users, as space-separated URIs
        +quincy =
        rgw_ldap_binddn str advanced @rgw =uid=admin,cn=users,dc=example,dc=com
         Distinguished name of the service account with which RGW searches the LDAP directory
        rgw_ldap_searchdn str advanced @rgw =cn=users,cn=accounts,dc=example,dc=com
         Base of the LDAP subtree in which RGW looks for users
        rgw_ldap_dnattr str advanced @rgw =uid
         LDAP attribute that is matched against the user name
        rgw_ldap_secret str advanced @rgw =/etc/openldap/secret
         File that contains the password of rgw_ldap_binddn
        rgw_s3_auth_use_ldap bool advanced @rgw
         Accept S3 access keys that are tokens with an LDAP user name and password
        rgw_ldap_searchfilter str advanced @rgw
         Additional LDAP filter that users must match; @USERNAME@ in it stands for the user name
        rgw_opa_url str advanced @rgw
         Open Policy Agent endpoint that RGW queries when rgw_use_opa_authz is on
        rgw_opa_token str advanced @rgw
         Token that RGW sends with its queries to Open Policy Agent
        rgw_opa_verify_ssl bool advanced @rgw =true
         Check the TLS certificate of the Open Policy Agent server
        rgw_use_opa_authz bool advanced @rgw
         Require Open Policy Agent's approval for each request
        rgw_admin_entry str advanced @rgw =admin
         URL path of the admin REST API; multisite replication needs the default
        rgw_enforce_swift_acls bool advanced @rgw =true
         Let a container's Swift read and write ACLs grant access to its objects
        rgw_swift_token_expiration int advanced @rgw =86400
         Lifetime in seconds of tokens issued by the built-in Swift authentication
        rgw_print_continue bool advanced @rgw =true
         Send the interim '100 Continue' response to clients that expect it
        rgw_print_prohibited_content_length bool advanced @rgw
         Send Content-Length even in 204 and 304 responses, for clients that depend on it
        rgw_remote_addr_param str advanced @rgw &rgw_enable_ops_log =REMOTE_ADDR
         Request variable that gives the client's IP address; use HTTP_X_FORWARDED_FOR with a reverse proxy
        rgw_op_thread_timeout int dev @rgw =600
        rgw_op_thread_suicide_timeout int dev @rgw
        rgw_thread_pool_size int basic @rgw =512
         Threads with which the gateway's frontend serves requests
        +umbrella &rgw_max_concurrent_requests =128
        """
}
